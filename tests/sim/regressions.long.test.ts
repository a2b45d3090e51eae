/**
 * Regression tests: simulation runs, most of them shrunk, that once violated an invariant. Each title starts with its
 * seed.
 */
import { expect, test } from 'vitest'
import { isVisibilityFault } from './harness/fault-schedule.ts'
import { runSeed, scheduleOf, type RunOptions } from './harness/run.ts'

test('1116: a start that is refused because the journal was rolled back writes nothing, so the next tab does not take the journal for a newer one', async () => {
  const { violation } = await runSeed({
    seed: 1116,
    profile: {
      settings: {
        electionMin: 150,
        electionMax: 300,
        checkQuorum: 2_000,
        heartbeat: 50,
        preVote: true,
        appendBytes: 262_144,
        appendsInFlight: 16,
        windowMin: 16_384,
        uncommittedMax: 1_000,
        chunkBytes: 262_144,
        logTail: 1_000,
      },
      network: {
        delayMax: 10,
        handshake: [100, 400],
        loss: 0,
        duplicate: 0,
        reorder: 0,
        reorderMax: 20,
        spike: 0,
        spikeMax: 600,
        farewellLoss: 0,
        farewellCut: 0,
      },
      chaos: 640.5398285121069,
    },
    faults: [
      { at: 10, kind: 'open-tab', who: 0.17987297242507339, other: 0.002442337805405259, lasts: 0 },
      { at: 102.7501626778394, kind: 'open-tab', who: 0.6881497716531157, other: 0.12941753072664142, lasts: 0 },
      { at: 52.3774846829474, kind: 'open-tab', who: 0.08947572414763272, other: 0.050703074084594846, lasts: 0 },
      { at: 3306.1450436274004, kind: 'roll-back', who: 0.9964587853755802, other: 0.924622158985585, lasts: 103 },
    ],
  })
  expect(violation).toBeNull()
})

test('3155: a tab with an outdated log adopts a voter stored in its browser, even if that log lists it as a learner', async () => {
  const { violation } = await runSeed({
    seed: 3155,
    faults: [
      { at: 10, kind: 'new-machine', who: 0.35775757883675396, other: 0.35045699984766543, lasts: 0 },
      { at: 25.552206058055162, kind: 'new-machine', who: 0.3094572478439659, other: 0.9372547776438296, lasts: 0 },
      { at: 78.19528853520751, kind: 'open-tab', who: 0.7002195168752223, other: 0.38582906499505043, lasts: 0 },
      {
        at: 3168.0448949337006,
        kind: 'duplicate',
        who: 0.8488624910824001,
        other: 0.9383820204529911,
        lasts: 1101.8837876617908,
      },
      {
        at: 3620.9993831813335,
        kind: 'strand-leader',
        who: 0.5886673736386001,
        other: 0.5933190456125885,
        lasts: 2894.221374951303,
      },
      {
        at: 8722.100414708257,
        kind: 'cut-pair',
        who: 0.3714816274587065,
        other: 0.032581043895334005,
        lasts: 1800.9129859041423,
      },
      {
        at: 4976.3167809502975,
        kind: 'roll-back',
        who: 0.7572621591389179,
        other: 0.48843931523151696,
        lasts: 330.60062556760386,
      },
      {
        at: 10563.706232372308,
        kind: 'roll-back',
        who: 0.5302051738835871,
        other: 0.3054173190612346,
        lasts: 1990.9706358099356,
      },
    ],
  })
  expect(violation).toBeNull()
})

test('418: a stored node is still adopted when an uncommitted farewell removes it, because its vote may be needed', async () => {
  const { violation } = await runSeed({
    seed: 418,
    profile: {
      disk: { saveMin: 1, saveMax: 1, slow: 0, slowMax: 600, failure: 0, lost: 0.5, late: 0.25 },
      clock: { drift: 0, rounding: 0 },
      network: {
        delayMax: 250,
        handshake: [300, 1200],
        loss: 0,
        duplicate: 0,
        reorder: 0,
        reorderMax: 300,
        spike: 0,
        spikeMax: 200,
        farewellLoss: 0,
        farewellCut: 0,
      },
    },
    faults: [
      { at: 10, kind: 'new-machine', who: 0.941029760055244, other: 0.09848233172670007, lasts: 0 },
      { at: 37.781675988808274, kind: 'open-tab', who: 0.0013941519428044558, other: 0.4142452646046877, lasts: 0 },
      { at: 3016.2758177611977, kind: 'crash-tab', who: 0.8957343816291541, other: 0.6093758726492524, lasts: 1 },
      { at: 3356.6526556853205, kind: 'close-tab', who: 0.18194196606054902, other: 0.9964256132952869, lasts: 1 },
    ],
  })
  expect(violation).toBeNull()
})

test('517: a tab that has been out of contact for long adopts any node stored in its browser, which may have become a voter', async () => {
  const { violation } = await runSeed({
    seed: 517,
    profile: {
      disk: { saveMin: 1, saveMax: 1, slow: 0, slowMax: 600, failure: 0, lost: 0.5, late: 0.25 },
      clock: { drift: 0, rounding: 0 },
      network: {
        delayMax: 250,
        handshake: [20, 60],
        loss: 0,
        duplicate: 0.02,
        reorder: 0.2,
        reorderMax: 20,
        spike: 0,
        spikeMax: 200,
        farewellLoss: 0,
        farewellCut: 0,
      },
    },
    faults: [
      { at: 10, kind: 'new-machine', who: 0.735809315694496, other: 0.179993927013129, lasts: 0 },
      { at: 3285.3207687148824, kind: 'open-tab', who: 0.7350412292871624, other: 0.6154351131990552, lasts: 0 },
      { at: 3644.345839531161, kind: 'reload', who: 0.4809137836564332, other: 0.9242981371935457, lasts: 664 },
      {
        at: 5307.057390199043,
        kind: 'partition',
        who: 0.7547111616004258,
        other: 0.09522394649684429,
        lasts: 323.79888618923724,
      },
      {
        at: 6341.467688069679,
        kind: 'kill-browser',
        who: 0.3474179592449218,
        other: 0.3733791650738567,
        lasts: 392.69949622103013,
      },
      {
        at: 7757.154664234258,
        kind: 'crash-tab',
        who: 0.21273259911686182,
        other: 0.9388722595758736,
        lasts: 2192.1958224847913,
      },
      { at: 8428.427701839246, kind: 'crash-tab', who: 0.5416913770604879, other: 0.47504343930631876, lasts: 792 },
    ],
  })
  expect(violation).toBeNull()
})

test('347: a leader that cannot save does not remove itself from the voters while a change is in flight, which would split the cluster', async () => {
  expect((await runSeed(withoutHiddenTabs(347))).violation).toBeNull()
})

test("5489: a new tab that is not admitted adopts a voter stored in its browser, even if only that voter's creation was registered", async () => {
  expect((await runSeed(withoutHiddenTabs(5489))).violation).toBeNull()
})

function withoutHiddenTabs(seed: number): RunOptions {
  return { seed, faults: scheduleOf(seed).faults.filter(({ kind }) => !isVisibilityFault(kind)) }
}
