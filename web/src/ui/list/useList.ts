import { computed, nextTick, onMounted, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { downloadList, list, type Query } from '@/api/client'
import type { Topic } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { recall, remember } from '../remembered'
import { useLive } from '../useLive'
import { useLoad } from '../useLoad'
import { countAll, type StateTab } from './columns'
import { withCells } from './declared'

/** The conditions as they appear in the page's URL; empty conditions are not sent. */
export type Filter = Record<string, string | undefined>

/** The tab and the order that the server offers for all rows with steps. */
export const [UNFINISHED, BY_DEADLINE] = ['unfinished', 'deadline']
/** So few rows are read at a glance. */
export const FEW_ROWS = 5

export interface ListHow {
  /** Name under which filters, columns and density are remembered. */
  name: string
  path: string
  /** The filter values at first and after 重置. */
  initial: Filter
  /** The conditions that apply when the URL has none, regardless of what was remembered from last time. */
  opensOn?: Filter
  /** The URL conditions that identify this list; 重置 does not clear them. */
  keptFilters?: readonly string[]
  states: readonly Pick<StateTab, 'key' | 'across'>[]
  /** The tab that is shown until another is chosen. All rows are shown instead during a search, while the tab is empty, and if there are only a few. */
  opening?: string
  /** Whether the region chosen in the frame narrows this list. */
  byDivision: boolean
  topic?: Topic
  sort?: string
  /** Requests the cells that the server calculates. */
  cells?: true
  /** Loads only so many leading rows, whatever was chosen when the list was last open. */
  leading?: number
}

/** A list as somebody arranged it. */
export interface ListView { filter: Filter, state: string, sort: string, columns: string[], density: 'default' | 'small' }

interface RememberedView { filter: Filter, state: string, sort: string, size: number }

/** State of one list: filter, state tab, sorting, page; asks the server on every change and remembers for next time. */
export function useList<Row>(how: ListHow) {
  const route = useRoute()
  const router = useRouter()
  const divisions = useDivisions()
  const lastView = how.leading ? undefined : recall<RememberedView>(`list.${how.name}`)

  const filter = reactive<Filter>({ ...how.initial })
  const [chosenState, showsAll] = [ref<string>(), ref(false)]
  const defaultState = computed(() => (how.opening && !filter.q && !showsAll.value ? how.opening : ''))
  const state = computed({
    get: () => chosenState.value ?? defaultState.value,
    set: (key: string) => { chosenState.value = key === defaultState.value ? undefined : key },
  })
  const sort = ref(how.sort ?? '')
  const size = ref(how.leading ?? lastView?.size ?? 20)
  const page = ref(1)
  /** The address asked for all rows to be ticked. */
  const ticksAll = ref(false)

  // A link with a query (a figure that opens its rows) wins over what was remembered.
  function start() {
    const queryParams = Object.entries(route.query).filter(([, value]) => value !== null)
    clear()
    page.value = 1
    if (queryParams.length > 0) {
      sort.value = how.sort ?? ''
      // A figure that links here has counted the finished rows too.
      if (queryParams.some(([key]) => !['sort', 'page', 'q'].includes(key))) chosenState.value = ''
      for (const [key, value] of queryParams) {
        if (key === 'state') chosenState.value = how.opening && value === 'all' ? '' : String(value)
        else if (key === 'sort') sort.value = String(value)
        else if (key === 'page') page.value = Math.max(1, Math.floor(Number(value)) || 1)
        else if (key === 'tick') ticksAll.value = true
        else if (key === 'division') divisions.choose(String(value))
        else if (key === 'segment') divisions.segment = String(value)
        else filter[key] = String(value)
      }
    }
    else if (how.opensOn) {
      reset()
      if (lastView?.filter.waitsForMe) filter.waitsForMe = 'true'
    }
    else if (lastView) {
      Object.assign(filter, lastView.filter)
      if (lastView.state !== how.opening && how.states.some(one => one.key === lastView.state)) state.value = lastView.state
      if (state.value !== how.opening) sort.value = lastView.sort
    }
  }

  function clear() {
    for (const key of Object.keys(filter)) if (!(key in how.initial) && !how.keptFilters?.includes(key)) delete filter[key]
    Object.assign(filter, how.initial)
    chosenState.value = undefined
  }

  function reset() {
    clear()
    Object.assign(filter, how.opensOn)
  }

  /** Puts the conditions of a saved view in place of the present ones. */
  function arrange(view: Pick<ListView, 'filter' | 'state' | 'sort'>) {
    clear()
    Object.assign(filter, view.filter)
    sort.value = view.sort
    state.value = how.states.some(one => one.key === view.state) ? view.state : ''
  }

  start()

  const narrowed = computed<Query>(() => ({
    ...filter,
    state: state.value || undefined,
    sort: sort.value || undefined,
    ...(how.byDivision ? divisions.scope : {}),
  }))

  // An address without a tab means the opening tab, or all rows if it has filters.
  function stateInAddress() {
    if (Object.entries(filter).some(([key, value]) => key !== 'q' && (value || '') !== (how.initial[key] || ''))) return state.value
    return chosenState.value === '' && defaultState.value ? 'all' : chosenState.value
  }

  /** Conditions that differ from the initial ones are put in the URL, so that a colleague who opens it sees the same rows. */
  const address = computed(() => {
    const conditions: Filter = {
      ...filter, state: stateInAddress(), sort: sort.value === (how.sort ?? '') ? '' : sort.value, page: page.value > 1 ? `${page.value}` : '',
    }
    const differing = Object.entries(conditions).filter(([key, value]) => (value || '') !== (how.initial[key] || ''))
    return Object.fromEntries(differing.map(([key, value]) => [key, String(value || '')]))
  })
  let writtenQuery = ''
  const textOf = (query: object) => JSON.stringify(Object.entries(query).sort())
  function updateAddress() {
    // A page in the background leaves the address alone.
    if (router.currentRoute.value.path !== route.path || textOf(route.query) === textOf(address.value)) return
    writtenQuery = textOf(address.value)
    void router.replace({ path: route.path, query: address.value })
  }
  onMounted(() => void nextTick(updateAddress))

  const fetchPage = async () => withCells(await list<Row>(how.path, { ...narrowed.value, page: page.value, size: size.value, cells: how.cells }))
  // The conditions that were loaded already when the list changed its tab by itself.
  let loadedQuery = ''
  const load = useLoad(async () => {
    const [asked, found] = [textOf(narrowed.value), await fetchPage()]
    if (!how.opening || asked !== textOf(narrowed.value) || chosenState.value !== undefined || filter.q || (page.value > 1 && showsAll.value)) return found
    showsAll.value = !found.counts?.[how.opening] || countAll(how.states, found.counts) <= FEW_ROWS
    if (asked === textOf(narrowed.value)) return found
    pagedQuery = loadedQuery = textOf(narrowed.value)
    return fetchPage()
  })
  // A search that the user begins also looks in the finished rows.
  watch(() => filter.q, (now, before) => { if (now && !before && now !== route.query.q && chosenState.value === how.opening) chosenState.value = undefined })

  const rememberView = () =>
    remember(`list.${how.name}`, { filter: { ...filter }, state: state.value, sort: sort.value, size: size.value } satisfies RememberedView)

  // The conditions that the page number belongs to.
  let pagedQuery = textOf(narrowed.value)
  let timer: ReturnType<typeof setTimeout> | undefined
  watch(narrowed, () => {
    if (!how.leading) rememberView()
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (pagedQuery !== textOf(narrowed.value)) [pagedQuery, page.value] = [textOf(narrowed.value), 1]
      updateAddress()
      if (loadedQuery !== textOf(narrowed.value)) void load.reload()
      loadedQuery = ''
    }, 250)
  }, { deep: true })
  // The remembered region arrives with the tree, and is no new choice.
  watch(() => divisions.tree.length > 0, () => { pagedQuery = textOf(narrowed.value) })
  watch(page, () => { updateAddress(); void load.reload() })
  // If the last page has become empty because its rows were dealt with, moves to the new last page.
  watch(load.data, now => { if (now?.items.length === 0) page.value = Math.max(1, Math.min(page.value, Math.ceil(now.total / size.value))) })
  watch(size, () => { rememberView(); page.value = 1; void load.reload() })
  watch(() => route.query, now => {
    if (Object.keys(now).length === 0) {
      if (how.opensOn && Object.keys(address.value).length > 0) reset()
      updateAddress()
    }
    else if (textOf(now) !== writtenQuery && textOf(now) !== textOf(address.value)) {
      start()
      ;[pagedQuery, writtenQuery] = [textOf(narrowed.value), '']
    }
  })
  if (how.topic) useLive(how.topic, () => void load.reload())

  const filtered = computed(() => Boolean(chosenState.value)
    || Object.entries(filter).some(([key, value]) => Boolean(value) && value !== how.initial[key] && value !== how.opensOn?.[key]
      && !how.keptFilters?.includes(key)))

  /** Without `columns` the export has all. `only` are the ids of ticked rows, and `conditions` the filters in words. */
  const save = (format: 'xlsx' | 'csv', { columns = [], only = [], conditions }: { columns?: string[], only?: string[], conditions: string[] }) =>
    downloadList(how.path, { ...narrowed.value, format, columns: columns.join(','), only: only.join(','), conditions: conditions.join('，') })

  /** Fetches the rows of all pages, up to `most` rows. */
  async function all(most: number) {
    const [rows, queryParams] = [[] as Row[], narrowed.value]
    for (let at = 1; ; at++) {
      const { items, total } = withCells(await list<Row>(how.path, { ...queryParams, page: at, size: 200, cells: how.cells }))
      rows.push(...items)
      if (items.length === 0 || rows.length >= Math.min(total, most)) return rows
    }
  }

  return { filter, state, sort, size, page, load, filtered, narrowed, ticksAll, reset, arrange, save, all }
}
