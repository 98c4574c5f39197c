import { computed, reactive, ref } from 'vue'
import { asProblem, Problem } from '@/api/problem'
import { useSession } from '@/frame/session'
import type { OwnForms } from '../bulk/offers'
import { MOST_TICKED, useBulkAction, type Picked } from '../bulk/useBulkAction'
import { showProblem } from '../feedback'

interface TicksHow<Row> {
  /** Whoever holds one of these permissions can take bulk actions; none where the rows have no state machine. */
  duties?: readonly string[]
  rows: () => readonly Row[]
  total: () => number
  /** Every row that the filter finds. */
  all: () => Promise<Row[]>
  thingOf: (row: Row) => Picked
  forms: () => OwnForms | undefined
  done: () => unknown
}

/** The ticked rows of a list, on this page and on others. */
export function useTicks<Row>(how: TicksHow<Row>) {
  const session = how.duties && useSession()
  const acts = computed(() => how.duties?.some(permission => session?.may(permission)) ?? false)
  const many = useBulkAction({ checks: () => acts.value, forms: how.forms, done: how.done })
  const knownRows = new Map<string, Row>()
  const fetching = ref(false)
  const idOf = (row: Row) => how.thingOf(row).id
  const onPage = computed(() => how.rows().filter(row => many.has(idOf(row))).length)

  function tick(rows: readonly Row[], on: boolean) {
    for (const row of rows) knownRows.set(idOf(row), row)
    many.tick(rows.map(how.thingOf), on)
  }

  async function tickAll() {
    fetching.value = true
    try {
      if (how.total() > MOST_TICKED) throw new Problem(422, 'too-many-things', `一次最多选 ${MOST_TICKED} 项，当前为 ${how.total()} 项。请缩小范围，分批办理。`)
      const rows = await how.all()
      many.clear()
      tick(rows, true)
    }
    catch (thrown) { showProblem(asProblem(thrown)) }
    fetching.value = false
  }

  const state = reactive({
    acts, fetching, onPage,
    /** The rows on this page are all ticked. */
    whole: computed(() => onPage.value > 0 && onPage.value === how.rows().length),
    elsewhere: computed(() => many.things.length - onPage.value),
  })
  const selected = () => many.things.map(({ id }) => how.rows().find(row => idOf(row) === id) ?? knownRows.get(id)!)
  return { many, state, idOf, tick, tickAll, selected }
}
