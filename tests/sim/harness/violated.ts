/** Thrown to end a run after its first violation. */
export class Violated extends Error {}

/** Runs a stage that ends at the first violation, which the simulation has recorded. */
export async function untilViolated(stage: () => Promise<void>): Promise<void> {
  try {
    await stage()
  } catch (error) {
    if (!(error instanceof Violated)) throw error
  }
}
