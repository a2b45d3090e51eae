<script lang="ts">
  import App from '../../../client/ui/App.svelte'
  import ClusterTable from '../../../client/ui/cluster/ClusterTable.svelte'
  import ListPage from '../../../client/ui/list/ListPage.svelte'
  import type { Screen, Action } from '../../../client/view.ts'
  import { FakeList } from './fake-list.ts'

  let { first, agreeAfter, onfake }: { first: Screen; agreeAfter: number; onfake: (fake: FakeList) => void } = $props()

  // svelte-ignore state_referenced_locally: the gallery starts once.
  let screen = $state.raw(first)
  // svelte-ignore state_referenced_locally
  const fake = new FakeList(first, agreeAfter, (next) => (screen = next))
  // svelte-ignore state_referenced_locally
  onfake(fake)
  const never = () => Promise.reject(new Error('not in the gallery'))
  // The page's lazily loaded parts. `cluster` never loads, so the cluster panel shows only its table.
  const sheets = async () => (await import('../../../client/ui/list/ListSheets.svelte')).default
  const share = async () => (await import('../../../client/ui/list/ShareSheet.svelte')).default
  const forget = async () => (await import('../../../client/ui/list/ForgetSheet.svelte')).default
  const bringIn = async () => (await import('../../../client/ui/import/ImportSheet.svelte')).default
  const history = async () => (await import('../../../client/ui/list/HistorySheet.svelte')).default
  const language = async () => (await import('../../../client/ui/components/LanguageSheet.svelte')).default
  const save = async () => (await import('../../../client/ui/list/SaveSheet.svelte')).default
  const saveAll = async () => (await import('../../../client/ui/front/SaveAll.svelte')).default
  const newLists = async () => (await import('../../../client/ui/import/NewLists.svelte')).default
  const parts = {
    sheets,
    share,
    forget,
    saveAll,
    newLists,
    bringIn,
    history,
    language,
    save,
    moved: never,
    practice: never,
    // Not loaded on demand, so that a state with an open panel is complete when a test reads it.
    clusterTable: async () => ClusterTable,
    cluster: () => new Promise<never>(() => {}),
  }
  const onaction = (action: Action) => fake.action(action)
</script>

<App {screen} {onaction} {parts} listPage={() => ListPage} />
