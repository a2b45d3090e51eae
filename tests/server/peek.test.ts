import { peekTests } from './peek-suite.ts'
import { FOLDER } from './stores.ts'

peekTests(FOLDER)
