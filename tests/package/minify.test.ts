import { expect, test } from 'vitest'
import { internalNames } from '../../scripts/minify/internal-names.ts'
import { withoutUnusedMethods } from '../../scripts/minify/unused-methods.ts'

test('a method that only unused methods call is removed, and one that a string names is kept', () => {
  const code = `class A { first() { this.second() } second() {} unused() { this.helper() } helper() {} named() {} toJSON() {} }
    new A().first(); new A()['named']()`
  expect(withoutUnusedMethods(code).match(/\w+(?=\(\) \{)/g)).toEqual(['first', 'second', 'named', 'toJSON'])
})

test('an emptied method can still be called, and one that the bundle lacks fails the build', () => {
  const code = 'class A { optional() { this.helper() } helper() {} } new A().optional()'
  expect(withoutUnusedMethods(code, ['optional'])).toBe('class A { optional(){} ; } new A().optional()')
  expect(() => withoutUnusedMethods(code, ['renamed'])).toThrow('no method renamed')
})

test('the name of a method is not shortened if a data field, a string, the platform or an interface has it too', () => {
  const code = `class A { ownField = 1; ownMethod() {} get storedField() {} quotedName() {} addEventListener() {} publicName() {} }
    save({ storedField: 1, dataField: 2, callback2: () => {} }, 'quotedName', received.otherField)`
  expect(internalNames(code, ['publicName'])).toEqual(['ownField', 'ownMethod', 'callback2'])
})
