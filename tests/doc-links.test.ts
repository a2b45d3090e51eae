import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '..')
const PAGES = ['.', 'docs', 'examples/poker', 'tests/bench', 'tests/sim'].flatMap((folder) =>
  readdirSync(join(ROOT, folder)).flatMap((name) => (name.endsWith('.md') ? join(folder, name) : [])),
)

const proseOf = (file: string): string => readFileSync(file, 'utf8').replaceAll(/^ *```[^]*?^ *```/gm, '')

/** The anchors that GitHub gives to a page's headings. */
function anchorsOf(file: string): readonly string[] {
  return [...proseOf(file).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

test.each(PAGES)('every relative link in %s leads to an existing file and heading', (page) => {
  const file = join(ROOT, page)
  const links = proseOf(file)
    .replaceAll(/`[^`\n]*`/g, '')
    .matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)]+))?\)/g)
  const broken = [...links].filter(([, path, anchor]) => {
    const target = path === '' ? file : join(dirname(file), path!)
    return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
  })
  expect(broken.map(([link]) => link)).toEqual([])
})
