import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import { functionAt, useFunctions } from '../functions'
import { useSession } from '../session'
import { findTopic } from './questions'
import { sectionsOf, sorts, wordsOf, type Answers, type Sort } from './results'

const perSection = 3
const most = 100

/** Searches the server and the manual as the user types. */
export function useSearch() {
  const [router, session, functions] = [useRouter(), useSession(), useFunctions()]
  const typed = ref('')
  const text = computed(() => typed.value.replace(/[０-９Ａ-Ｚａ-ｚ]/g, sign => sign.normalize('NFKC')).trim())
  const only = ref<Sort>()
  const answers = shallowRef<Answers>({})
  const problem = shallowRef<Problem>()
  const asking = ref(false)
  let timer: ReturnType<typeof setTimeout> | undefined
  let latestRequest = 0

  async function runSearch(q: string, requestNo: number) {
    const mergeAnswers = (some: Answers) => { if (requestNo === latestRequest) answers.value = { ...answers.value, ...some } }
    // A long number belongs to an order or a hotline, and appears in no statute.
    const words = wordsOf(q).filter(word => !/\d{5}/.test(word)).join(' ')
    const inLaw = session.may('readSettings') && /[\u3400-\u9fff]{2}|^[1-9]\d{1,3}$|voc|cod|so2|nox/.test(words) && !/\d号$/.test(words)
    const firm = findTopic(q)?.firm
    const outcomes = await Promise.allSettled([
      get('/api/search', { q, matters: false, most: only.value ? most : undefined }).then(named => mergeAnswers({ named })),
      firm && get('/api/search', { q: firm, matters: false }).then(firms => mergeAnswers({ firms })),
      get('/api/search/matters', { q: typed.value.trim(), most: only.value === '事项' ? most : undefined }).then(matters => mergeAnswers({ matters })),
      inLaw ? get('/api/statutes/search', { q: words }).then(found => mergeAnswers({ articles: found.partly ? [] : found.hits }))
        : mergeAnswers({ articles: [] }),
      Promise.all([import('@/features/platform/manual/pages'), import('@/features/platform/manual/parts')])
        .then(([{ pages }, { search }]) => mergeAnswers({ help: q.length > 1 ? search(pages, q) : [] })),
    ])
    if (requestNo !== latestRequest) return
    const failed = outcomes.find(each => each.status === 'rejected')
    problem.value = failed && asProblem(failed.reason)
    asking.value = false
  }

  // The results of an earlier text are cleared at once, so that Enter can never open one of them.
  watch(text, () => { answers.value = {}; only.value = undefined }, { flush: 'sync' })
  watch([text, only, () => session.post], ([q]) => {
    clearTimeout(timer)
    const requestNo = ++latestRequest
    problem.value = undefined
    asking.value = q !== ''
    if (q) timer = setTimeout(() => void runSearch(q, requestNo), 200)
  })

  function mayOpen(address: string, permission?: string) {
    const { path, meta } = router.resolve(address)
    return session.may(meta.permission) && session.may(permission) && !functionAt(functions.value, path)?.off
  }
  const allSections = computed(() => {
    const isOfficial = session.may('readSettings')
    return text.value ? sectionsOf(text.value, answers.value, functions.value.filter(one => one.may || isOfficial), mayOpen) : []
  })
  const counts = computed(() => sorts.flatMap(sort => {
    const { total = 0, hits = [] } = sort === '事项' ? answers.value.matters ?? {} : {}
    const count = allSections.value.filter(each => each.sort === sort).reduce((sum, each) => sum + each.results.length, total - hits.length)
    return count ? [{ sort, count }] : []
  }))
  // A plus sign when the server stopped counting matters, as it does for a very common word.
  const more = computed(() => answers.value.matters?.more ? '+' : '')
  const sections = computed(() => allSections.value.filter(each => !only.value || each.sort === only.value).map(each => {
    const showsAll = only.value !== undefined || (each.sort === '事项' && each.heading !== '事项')
    const results = showsAll ? each.results : each.results.slice(0, allSections.value.length > 2 ? perSection : 3 * perSection)
    return { ...each, results, more: results.length < each.results.length }
  }))

  return { typed, text, only, sections, counts, more, answers, problem, asking }
}
