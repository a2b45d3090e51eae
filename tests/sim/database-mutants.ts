/** The mutants that the simulation with a database must kill. */
import { inFile, mutant } from '../mutants/mutant.ts'

const model = inFile('databaseModel')

export const DATABASE_MUTANTS = [
  mutant(
    'K61: signals and barriers skip the fence of a shared log',
    'ours',
    inFile('hold')('log.isShared === true &&', 'false &&', '#work'),
  ),
  mutant(
    'K61: a request succeeds if any fence of its shared statement passes',
    'ours',
    inFile('batcher')('(await batch.succeeded).has(key)', '(await batch.succeeded).size > 0', 'add'),
  ),
  mutant(
    'K61: a shared statement checks no fence',
    'ours',
    inFile('sharedStatementsModel')('passes(current, fence)', 'true', '#send'),
  ),
  mutant('K61: the fence lacks the count of writes', 'ours', model('&& row.writes === fence.writes', '', 'passes')),
  mutant(
    "K61: the fence lacks the database's incarnation",
    'ours',
    model('&& incarnation === fence.incarnation', '', 'passes'),
  ),
]
