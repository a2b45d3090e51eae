/**
 * The texts of the figure-8 scenario in English. `old` leads terms 1 and 3, and `rival` terms 2 and 4. `voters` names
 * the two nodes that store `item` and still vote for the rival.
 */

export const figure8 = {
  minority: (old: string, follower: string, item: string) =>
    `${old} leads term 1, and the network is split: “${item}”, at index 2, has reached only ${follower}. In this scenario, an AppendEntries carries at most one entry.`,
  rival: (rival: string) =>
    `${rival} wins term 2 on the other side and writes a different entry at index 2. It is cut off before anyone receives that entry, and the other four reconnect.`,
  again: (old: string, voters: string, item: string) =>
    `${old} leads again, in term 3, and writes an empty entry at index 3. It must first copy “${item}” to ${voters}, and that entry keeps its term, 1.`,
  majority: (voters: string, item: string) =>
    `“${item}” is on a majority (see matchIndex), yet commitIndex stays 1: a leader counts copies only for entries of its own term. Before the entry of term 3 reaches ${voters}, the network splits again.`,
  question: (voters: string, rival: string, item: string) =>
    `${rival} lacks “${item}”. Will ${voters}, who have it, vote for ${rival}?`,
  refuse: 'No, they refuse',
  grant: 'Yes, they do',
  votes: (voters: string, rival: string) =>
    `${rival} asks with lastLogTerm 2, and the logs of ${voters} end in term 1. The log with the higher last term counts as more up to date, so both vote for ${rival}.`,
  overwritten: (old: string, rival: string, item: string) =>
    `${rival} leads and overwrites “${item}”, although a majority had stored it. It was never committed, so ${old}’s tab still waits, and will send the edit again as a new entry.`,
  safe: (old: string, rival: string, item: string) =>
    `${rival} commits index 2 only now, with an entry of its own term on a majority. The same would have made “${item}” safe: a majority with ${old}’s entry of term 3 would have refused to vote for ${rival}.`,
}
