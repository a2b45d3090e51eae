/** Scripted runs of a group. Times are virtual milliseconds, and Infinity if the event never happened. */
import type { Device } from './apps.ts'
import { Group, type GroupOptions } from './group.ts'

/** The first tab freezes once a few devices have the list. Resolves to the longest wait of those that come then. */
export async function frozenFirstTab(options: GroupOptions): Promise<number> {
  const group = await Group.create(options)
  await group.arrive(4, 1_000)
  await group.pass(8_000)
  group.remove(group.devices[0]!, 'freeze')
  return (await group.arrive(options.size - 5, 10_000)).longestWait
}

/**
 * A room grows from eight devices to twelve and shrinks again, by closed and by crashed tabs. Resolves to the slowest
 * edit, and to how long at most the devices took to show exactly each other.
 */
export async function growAndShrink(options: Omit<GroupOptions, 'size'>) {
  const group = await Group.create({ ...options, size: 12 })
  await group.arrive(7, 2_000)
  await group.pass(8_000)
  const worst = { wait: 0, firstEdit: 0, edit: 0, met: 0, interruptions: 0 }
  const steps = ['open', 'open', 'crash', 'open', 'open', 'open', 'close', 'crash', 'close', 'crash', 'open'] as const
  for (const step of steps) {
    const last = group.devices.findLast((device) => device !== group.leader)!
    if (step === 'open') worst.wait = Math.max(worst.wait, (await group.arrive(1, 0)).longestWait)
    else group.remove(last, step)
    worst.met = Math.max(worst.met, await group.until(() => group.haveMet))
    // A room's newcomer may not have been admitted yet.
    worst.firstEdit = Math.max(worst.firstEdit, await group.edit())
    if ((await group.until(() => !group.haveMet, 5_000)) !== Infinity) worst.interruptions++
    worst.edit = Math.max(worst.edit, await group.edit())
  }
  return worst
}

/** Resolves to the longest wait for the state, and to the time of an edit that the last device makes at once. */
export async function arriveAndEdit(options: GroupOptions): Promise<{ wait: number; firstEdit: number }> {
  const group = await Group.create(options)
  const { longestWait: wait } = await group.arrive(options.size - 1, 10_000)
  return { wait, firstEdit: await group.edit() }
}

/**
 * For each count, a room's only text, of 5 kB, is replaced that many times, and a newcomer arrives. It finds only the
 * previous newcomer, whose log begins with a snapshot. Resolves to the worst wait and download.
 */
export async function joinBusyRoom(
  blocked: GroupOptions['blocked'],
  counts: readonly number[],
): Promise<{ wait: number; bytes: number }> {
  const group = await Group.create({ app: 'room', size: counts.length + 1, blocked })
  const worst = { wait: 0, bytes: 0 }
  for (const count of counts) {
    const author = group.devices[0]!
    for (let k = 0; k < count; k++) {
      author.replace!(''.padEnd(5_000, `${k} `))
      await group.pass(20)
    }
    await group.edit(author)
    if (group.devices.length > 1) group.remove(author, 'close')
    await group.pass(1_000)
    worst.wait = Math.max(worst.wait, (await group.arrive(1, 0)).longestWait)
    if (group.devices.at(-1)!.items === 0 || (await group.edit()) === Infinity) return { ...worst, wait: Infinity }
    worst.bytes = Math.max(worst.bytes, group.devices.at(-1)!.host!.frames.bytes.received)
  }
  return worst
}

/**
 * In a kept list, the holder freezes while visible, and the next one while hidden. The third stalls before each of
 * several edits. Resolves to the time of the edit after each freeze, and to how often the stalls moved the log.
 */
export async function loseHolders(size: number): Promise<{ takeovers: number; hidden: number; visible: number }> {
  const group = await Group.create({ app: 'kept list', size, blocked: 'none' })
  const edit = (holder: Device): Promise<number> => group.edit(group.devices.findLast((device) => device !== holder))
  const freeze = async (isHidden: boolean): Promise<number> => {
    await group.pass(3_000)
    const holder = group.leader
    await edit(holder)
    holder.tab.setHidden(isHidden)
    await group.pass(isHidden ? 1_000 : 0)
    group.remove(holder, 'freeze')
    return edit(holder)
  }
  await group.arrive(size - 1, 2_000)
  const [visible, hidden] = [await freeze(false), await freeze(true)]
  await group.pass(2_000)
  const { grants } = group
  // The author asks for the log (K40b), and the holder answers the probe just in time (K41).
  for (let k = 0; k < 3; k++) {
    group.stall(group.leader, 1_200)
    await edit(group.leader)
    await group.pass(300)
  }
  return { visible, hidden, takeovers: group.grants - grants }
}
