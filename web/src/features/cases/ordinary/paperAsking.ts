import { post } from '@/api/client'
import type { Schemas } from '@/api/served'
import { ownField, reasonFor, type FormOptions } from '@/ui/formOptions'
import type { NextAction } from '@/ui/nextActions'
import type { PaperRow } from './case'

const methods: Record<Schemas['ServiceMethod'], string> = {
  direct: '直接送达', left: '留置送达', post: '邮寄送达', entrusted: '委托送达', forwarded: '转交送达', electronic: '电子送达（须已签订确认书）',
  publicNotice: '公告送达（期满后登记，填写刊登日期）',
}
const receivers = ['本人', '法定代表人', '主要负责人', '负责收件的人', '同住成年家属', '监护人', '委托代理人，授权委托书', '指定的代收人，书面指定']
const decisionCodes = ['DOC25', 'DOC26', 'DOC28']
const nameOf = (paper: PaperRow) => `${paper.title} ${paper.number ?? ''}`

/** The form of an action on a paper; `owner` is the address of its case, or of its penalty on the spot. */
export function paperAsking({ act, knownPath: known }: NextAction, owner: string, paper: PaperRow, papers: readonly PaperRow[]): FormOptions {
  const at = `${owner}/papers/${paper.id}`
  if (act === 'proveService') {
    const hint = paper.unproved ? `请上传${paper.unproved}。` : '新凭证取代原凭证，原凭证仍保留在案卷中。'
    return { path: `${at}/prove`, overrides: { fileId: { hint }, reason: paper.service?.proofFileId ? { required: true } : null }, next: '凭证存证后装入案卷，排在送达回证之后。' }
  }
  if (act === 'announcePaper') {
    return { path: `${at}/announce`, known, next: '制作送达公告，公告期自刊登之日起算，不计入办案期限；期满后请登记送达。' }
  }
  if (act === 'cancelPaper') return { path: `${at}/cancel`, own: reasonFor('作废'), next: '文号保留并注明理由，可重新制作。' }
  if (act === 'revokeOrder') {
    return {
      path: `${at}/revoke-order`, overrides: { by: { kind: 'radio' }, fileIds: { required: true, when: ({ by }) => by !== 'agency' } },
      about: [['文书', nameOf(paper)]], next: '制作撤销决定书，请随后送达；不再据此复查或按日连续处罚，原处罚不受影响。',
    }
  }
  if (act === 'correctPaper') {
    const isDecision = [...decisionCodes, 'DOC27', 'AMEND', 'AMEND-PAY'].includes(paper.code)
    return {
      path: `${at}/${isDecision ? 'correct-decision' : 'correct'}`,
      next: '制作补正书，原文书不作改动；须送达的请随后送达。补正不能改变当事人、事实、依据、处理内容、数额和期限。',
    }
  }
  if (!paper.byPortal) return { ...serviceForm(owner, paper, papers), known, part: paper.id }
  const way = '当事人已同意网上送达：盖章的文书送至其企业账号。如不采用该方式，请在文书旁点击“其他方式送达”。'
  return {
    path: `${at}/deliver`, about: [['文书', nameOf(paper)], paper.portalWarning ? ['请注意', paper.portalWarning] : ['方式', way]],
    next: '今天即为送达日期，送达回证由系统生成。送出后无法撤回。',
  }
}

function serviceForm(owner: string, paper: PaperRow, papers: readonly PaperRow[]): FormOptions {
  const unservedPapers = papers.filter(one => one.id !== paper.id && one.next.some(next => next.act.startsWith('serve')))
  const choices = Object.fromEntries(unservedPapers.map(one => [one.id, nameOf(one)]))
  return {
    path: `${owner}/papers/${paper.id}/serve`, next: '登记送达，期限开始计算。送达后的文书不得更改。',
    overrides: {
      method: { kind: 'choice', choices: methods }, receiverRelation: { hint: `可签收的有：${receivers.join('；')}。` },
      ...decisionCodes.includes(paper.code) ? {} : { seal: null },
    },
    adds: [ownField('along', '一并送达', 'several', { required: false, choices, when: () => unservedPapers.length > 0 })],
    order: ['along', 'method', 'receivedOn', 'receiver', 'receiverRelation', 'place', 'through'],
    // Serves the papers one after the other, each with its own receipt. After a refusal, the papers already served remain served.
    async send(body, { along }) {
      let { version } = body
      for (const id of [paper.id, ...along as string[]]) {
        version = (await post(`${owner}/papers/${id}/serve`, { ...body, version }) as { version?: number } | undefined)?.version
      }
    },
  }
}
