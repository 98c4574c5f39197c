import { thisYear, today } from '@/ui/format'

/** The hint and the initial values of the form for a new round. */
export const newRound = {
  next: '本辖区该时段结案的案卷列入名单并封存；公开随机数公布后抽取。',
  initial: () => ({ kind: 'penalty', closedFrom: `${thisYear()}-01-01`, closedTo: today(), perCounty: 5, valueOn: today(1) }),
}
