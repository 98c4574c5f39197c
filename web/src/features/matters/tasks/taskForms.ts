import { pathOf } from '@/api/client'
import { reasonField, type FormOptions } from '@/ui/formOptions'
import type { TaskFileView } from './task'

type TaskForm = Partial<FormOptions> & { title: string, verb?: string }

/** The generated form of an action on a task. `choices` are the units for 转办, or the colleagues for 协同或抄送. */
export function buildTaskForm(act: string, task: TaskFileView, choices: Record<string, string>) {
  const forms: Partial<Record<string, TaskForm>> = {
    triage: { title: '研判任务', verb: '研判完成', next: '进入派发。', initial: { priority: 'normal', alert: task.alert }, overrides: { priority: { kind: 'radio' } } },
    dismiss: { title: '撤销任务', verb: '撤销', next: '任务结束，线索回到“已核实”。', own: reasonField() },
    return: { title: '退回任务', verb: '退回', next: '退回派发单位重新安排。', own: reasonField('退回理由') },
    nobodyIn: { title: '上门无人', verb: '登记', next: '不计为已检查，退回派发单位另行安排日期。', own: reasonField('到场时间及现场情况') },
    askExtra: { title: '申请超频次检查', verb: '申请', next: '局领导批准后方可派发。', own: reasonField('依据和理由') },
    denyExtra: { title: '不批准超频次检查', verb: '不批准', own: reasonField() },
    urge: { title: '督办任务', verb: '督办', next: '显示在承办人的“督办”中。', own: reasonField('督办要求') },
    sendBack: { title: '退回返工', next: '承办人重新检查或补充反馈。', own: reasonField('不足之处及需补充的内容') },
    verify: { title: '核验反馈', verb: '核验通过', overrides: { remark: { label: '核验意见' } } },
    close: { title: '办结任务', verb: '办结', next: '任务结束；查实的线索进入立案。', overrides: { remark: { label: '说明' } } },
    transfer: { title: '转办任务', verb: '转办', next: '由接收单位重新派发。', overrides: { organisationId: { choices } } },
    extend: { title: '延期任务', verb: '批准延期' },
    giveFeedback: { title: '补充反馈', verb: '提交反馈', next: '已封存的笔录不变，补充内容随任务核验。', initial: { measures: task.measures } },
    invite: {
      title: '协同或抄送', verb: '通知', next: '对方可在“抄送我”中查看该任务，不受辖区限制。',
      initial: { joining: 'partner' }, overrides: { joining: { kind: 'radio' }, personId: { choices } },
    },
    merge: { title: '并入其他任务', next: '所选任务随本次检查一并办理，不再另行派人。', initial: task.sameSite.length === 1 ? { number: task.sameSite[0]!.number } : {} },
    noteVisit: { title: '登记检查码、联合检查', next: '计入联合检查率，录入外部系统时一并带入。', initial: { officialCode: task.officialCode, jointWith: task.jointWith } },
    note: { title: '登记协同情况', next: '记入任务，不改变笔录。' },
    conclude: { title: '认定检查结果', next: '监测结果不能决定结论，以您的认定为准。', overrides: { result: { kind: 'radio' } } },
  }
  const form = forms[act]
  const path = pathOf(`/api/tasks/${task.id}`, act === 'giveFeedback' ? 'feedback' : act)
  return form && { ...form, path, title: `${form.title} ${task.number}`, verb: form.verb ?? form.title }
}
