import { computed, onScopeDispose, reactive, ref, shallowRef } from 'vue'
import { call, get, post } from '@/api/client'
import { asProblem, Problem } from '@/api/problem'
import { upload } from '@/api/upload'
import type { ReadingProgress } from '@/recognition/readDocument'
import { doubtPages, orderPages, placePages, readNumber, type Placement } from './placePages'
import type { ScannedPage } from './readScans'
import { presentCopyOf, takesScan, type PaperCopies } from './useSignedCopies'

export interface StackPage extends ScannedPage, Placement {
  /** Where the browser shows its picture. */
  address: string
  /** Why the program did not place it. */
  note: string
  fileId?: string
}

/** What the person says about the pages of one paper, and what came of sending them. */
export interface PaperAnswer { isCompared: boolean, reason: string, texts: Record<string, string>, fault: string, isSaved: boolean }

/** A stack of scanned pages, each proposed for a paper. Only the pages of a paper are uploaded, so none of them reaches those who read another. */
export function useScanStack(papersOfMatter: () => readonly PaperCopies[]) {
  const pages = ref<StackPage[]>([])
  const papers = shallowRef<PaperCopies[]>([])
  const answers = reactive<Record<string, PaperAnswer>>({})
  const progress = ref<ReadingProgress>()
  const stop = new AbortController()
  onScopeDispose(() => {
    stop.abort()
    for (const page of pages.value) URL.revokeObjectURL(page.address)
  })

  const groups = computed(() => papers.value.flatMap(paper => {
    const own = orderPages(pages.value.filter(page => page.paperId === paper.paperId))
    const isGuessed = own.some(page => page.by === 'heading')
    return own.length ? [{ paper, pages: own, answer: answers[paper.paperId], isGuessed, doubt: doubtPages(own), present: presentCopyOf(paper) }] : []
  }))
  type Group = (typeof groups.value)[number]

  async function findPapers(scanned: ScannedPage[]) {
    const join = (texts: (string | undefined)[]) => [...new Set(texts.filter(Boolean))].join(',')
    const numbers = join(scanned.filter(page => !page.code).map(readNumber))
    const found = await get('/api/papers/signed-copies', { codes: join(scanned.map(page => page.code)), numbers })
    return [...papersOfMatter().map(own => found.find(paper => paper.paperId === own.paperId) ?? own), ...found.filter(isUnlisted)]
  }
  const isUnlisted = (paper: PaperCopies) => papersOfMatter().every(own => own.paperId !== paper.paperId)
  // The code of a blank receipt ends with that of its paper.
  const isOfOtherMatter = (paper: PaperCopies) => papersOfMatter().every(own => !paper.checkCode.endsWith(own.checkCode))

  function toStackPage(page: ScannedPage, placement: Placement): StackPage {
    const paper = papers.value.find(one => one.paperId === placement.paperId)
    const unplaced = page.code ? '核验码不属于您能查看的文书。' : '未能识别核验码和页眉。'
    const note = paper ? takesScan(paper) ? '' : `《${paper.title}》：${paper.blocked}` : unplaced
    return { ...page, ...(note ? {} : placement), note, address: URL.createObjectURL(page.picture) }
  }

  async function read(files: File[]) {
    progress.value = { text: '正在打开文件', share: 0 }
    try {
      const { readScans } = await import('./readScans')
      const scanned = await readScans(files, { signal: stop.signal, onProgress: now => { progress.value = now } })
      papers.value = await findPapers(scanned)
      for (const { paperId, step } of papers.value) {
        const texts = Object.fromEntries(step?.fields.map(field => [field.name, field.value]) ?? [])
        answers[paperId] = { isCompared: false, reason: '', texts, fault: '', isSaved: false }
      }
      pages.value = placePages(scanned, papers.value).map((placement, at) => toStackPage(scanned[at], placement))
    }
    catch (thrown) { if (!stop.signal.aborted) throw thrown }
    finally { progress.value = undefined }
  }

  function findLack({ paper, isGuessed, doubt, present, answer }: Group) {
    if ((isGuessed || doubt) && !answer.isCompared) return '请核对各页后勾选确认。'
    const empty = paper.step?.fields.find(field => field.isRequired && !answer.texts[field.name].trim())
    if (empty) return `请填写${empty.label}。`
    return present && !answer.reason.trim() ? '请填写更换的理由。' : ''
  }

  async function takeStep(paper: PaperCopies, fileIds: string[], texts: PaperAnswer['texts']) {
    const name = `签名的${paper.title}`
    const fileId = fileIds.length === 1 ? fileIds[0] : (await call('POST', '/api/papers/scans/join', { fileIds, name })).fileId
    // Each receipt of the stack changes the version of its case.
    const now = (await get('/api/papers/signed-copies', { codes: paper.checkCode })).find(one => one.paperId === paper.paperId)
    if (!now?.step) throw new Problem(409, 'stale', now?.blocked ?? '该文书刚被他人修改，请重新上传。', '')
    const { path, version, fileField } = now.step
    await post(path, { ...texts, version, [fileField]: fileField.endsWith('Ids') ? [fileId] : fileId })
  }

  async function send({ paper, pages: own, present, answer }: Group) {
    for (const [at, page] of own.entries()) page.fileId ??= (await upload(page.picture, `签章件第${at + 1}页.jpg`, undefined, stop.signal)).id
    const fileIds = own.map(page => page.fileId!)
    if (paper.step) await takeStep(paper, fileIds, answer.texts)
    else await call('POST', `/api/papers/${paper.paperId}/signed-copy`, { fileIds, replaces: present?.id, reason: answer.reason })
    answer.isSaved = true
  }

  /** Sends nothing while a paper lacks an answer. A paper that is refused does not stop the others, and only it is sent again. */
  async function save() {
    const open = groups.value.filter(group => !group.answer.isSaved)
    if (progress.value) throw new Problem(422, 'required', '扫描件尚未识别完毕', '请稍候。')
    if (groups.value.length === 0) throw new Problem(422, 'required', '暂无可上传的页面', '请选择扫描件，并为页面指定文书。')
    for (const group of open) group.answer.fault = findLack(group)
    if (open.every(group => !group.answer.fault))
      for (const [at, group] of open.entries()) {
        progress.value = { text: `正在上传第${at + 1}份，共${open.length}份`, share: at / open.length }
        await send(group).catch((thrown: unknown) => { group.answer.fault = asProblem(thrown).title })
      }
    progress.value = undefined
    const faulty = open.filter(group => group.answer.fault).map(group => `《${group.paper.title}》`)
    if (faulty.length) throw new Problem(422, 'required', `${faulty.join('')}尚未上传`, '原因见该文书下方。')
  }

  return { pages, papers, groups, answers, progress, isOfOtherMatter, read, save }
}
