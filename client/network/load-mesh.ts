/** Loads the code of the mesh when it is needed. */
import type { OpenMesh } from './lazy-mesh.ts'

export const openLoaded: OpenMesh = async (options) => (await repeatable(() => import('./open-mesh.ts'))).openMesh(options)

/**
 * Firefox before 155 remembers that an import failed, and never asks the server again. With another parameter it is another file for the
 * browser. Its error names the file.
 */
async function repeatable<T>(load: () => Promise<T>): Promise<T> {
  try {
    return await load()
  } catch (error) {
    const [file] = /https?:[^\s?]+\.js/.exec(String(error)) ?? []
    if (file === undefined) throw error
    return (await import(/* @vite-ignore */ `${file}?again=${performance.now()}`)) as T
  }
}
