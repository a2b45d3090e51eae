/** Loads the mesh code on demand, and opens a list's mesh. */
import { MeshFaults } from '../../shared/mesh/fault-switch.ts'
import type { OpenMesh } from './lazy-mesh.ts'

export const loadAndOpenMesh: OpenMesh = async (options) =>
  (await importWithRetry(() => import('./open-mesh.ts'), 'openMesh')).openMesh({ ...options, faults: new MeshFaults() })

/**
 * Firefox before 155 caches a failed dynamic import and never requests the file again. This retries with a
 * cache-busting parameter, taking the URL from the error message. `name` is any export of the module.
 */
export async function importWithRetry<T>(load: () => Promise<T>, name: keyof T): Promise<T> {
  try {
    return await load()
  } catch (error) {
    const [file] = /https?:[^\s?]+\.js/.exec(String(error)) ?? []
    if (file === undefined) throw error
    const chunk: object = await import(/* @vite-ignore */ `${file}?again=${performance.now()}`)
    // A chunk that other chunks import exports the module under a minified name.
    return [chunk, ...Object.values(chunk)].find((module) => name in Object(module)) as T
  }
}
