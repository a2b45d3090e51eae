/** The texts of the membership scenario in French. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {
  open: (majority, voters, who) =>
    `Trois onglets votent : la majorité est de ${majority} sur ${voters}. Ouvrez la liste dans un quatrième onglet, ${who}.`,
  openButton: (who) => `Ouvrir ${who}`,
  notMember: (who) =>
    `${who} a un journal vide et n’est pas encore membre. La liste des membres, appelée configuration, ne change que par une entrée du journal.`,
  learner: (who, majority, voters) =>
    `Le leader a ajouté ${who} comme apprenti, qui reçoit les entrées sans voter. La majorité est de ${majority} sur ${voters} : aucune validation n’attend ${who}.`,
  caughtUp: (who) => `${who} a rattrapé son retard. Le leader va ajouter une configuration qui donne un vote à ${who}.`,
  question: 'Combien de nœuds doivent enregistrer cette entrée pour la valider ?',
  someOf: (some, of) => `${some} sur ${of}`,
  appended: (majority, voters) =>
    `Une configuration s’applique dès son ajout, avant sa validation : cette entrée exige déjà ${majority} sur ${voters}. Le changement suivant doit attendre cette validation.`,
  leave: (who, leaver) => `Le changement est validé, et ${who} vote. Faites maintenant partir ${leaver}.`,
  leaveButton: (who) => `Faire partir ${who}`,
  removed: (who, majority, voters) =>
    `${who} n’est plus membre, et la majorité est de ${majority} sur ${voters}. Les votants changent un par un : ancienne et nouvelle majorités se recoupent toujours, et aucun mandat n’a deux leaders.`,

  opens: (who) => `${who} ouvre la liste pour la première fois.`,
  appends: (who, majority, voters) =>
    `${who} ajoute une nouvelle liste des membres, où la majorité est de ${majority} sur ${voters}.`,
  joining: 'Arrive',
  openedMark: 'ouverture',
}
