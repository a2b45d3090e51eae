import { join } from 'node:path'
import { build, type Plugin } from 'vite'
import { browserTargets } from '../shared/browsers.ts'

/** A Vite plugin that inlines `client/first-frame.ts` after its template, before any stylesheet can block it. */
export function firstFrame(): Plugin {
  return {
    name: 'first-frame',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html) {
        const code = await bundle(join(import.meta.dirname, '../client/first-frame.ts'))
        return html.replace('</template>', () => `</template>\n    <script>${code.trim()}</script>`)
      },
    },
  }
}

async function bundle(input: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    build: { write: false, target: browserTargets, rolldownOptions: { input, output: { format: 'iife' } } },
  })
  if (!('output' in built)) throw new Error(`${input} was not built.`)
  return built.output[0].code
}
