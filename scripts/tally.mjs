// A Vitest reporter. It writes the counts, the failures and each file's duration to the file that
// FLOTILLA_TALLY names.
import { writeFileSync } from 'node:fs'

const DETAILS_MAX = 2_000

export default class Tally {
  onTestRunEnd(modules, unhandledErrors) {
    const counts = { passed: 0, failed: 0, skipped: 0 }
    const failures = []
    for (const module of modules) {
      const fail = (title, errors) => {
        counts.failed += 1
        const file = module.relativeModuleId
        failures.push(`${file}${title}\n${describeErrors(errors)}\nTo repeat: npm test -- ${file}`)
      }
      for (const test of module.children.allTests()) {
        const { state, errors } = test.result()
        // A test that never finished counts as failed.
        if (state === 'passed' || state === 'skipped') counts[state] += 1
        else fail(` > ${test.fullName}`, errors)
      }
      for (const { name, errors } of errorsOutsideTests(module)) fail(name, errors)
    }
    const unhandled = unhandledErrors.map((error) => `an error outside any test\n${describeErrors([error])}`)
    writeFileSync(
      process.env.FLOTILLA_TALLY,
      JSON.stringify({ counts, failures, unhandled, durations: modules.map(durationOf) }),
    )
  }
}

/** Includes loading the file and running its hooks. */
function durationOf(module) {
  const { collectDuration, duration } = module.diagnostic()
  return { file: module.relativeModuleId, seconds: (collectDuration + duration) / 1_000 }
}

/** Each error's message, its diff, and the innermost place in this repository. */
function describeErrors(errors = []) {
  return errors
    .flatMap(({ message, diff, stacks = [] }) => {
      const frame = stacks.find(({ file }) => !file.includes('node_modules'))
      return [message, diff, frame && `at ${frame.file}:${frame.line}`]
        .filter(Boolean)
        .map((text) => text.slice(0, DETAILS_MAX))
    })
    .join('\n')
}

/** Files that failed to load and hooks that threw. None of their tests failed, but some never ran. */
function errorsOutsideTests(module) {
  const suites = [...module.children.allSuites()].map((suite) => ({
    name: ` > ${suite.fullName}`,
    errors: suite.errors(),
  }))
  return [{ name: '', errors: module.errors() }, ...suites].filter(({ errors }) => errors.length > 0)
}
