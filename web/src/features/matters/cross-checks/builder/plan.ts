import type { Schemas } from '@/api/served'

export type Kind = Schemas['PlanKind']
export type Figure = NonNullable<Schemas['PlanFigure']>
export type Shape = Schemas['PlanShape']
export type Sign = Schemas['CrossSign']
export type Operator = Schemas['PlanOperator']
export type Table = Schemas['ChangeChecksTable']

// The server leaves nothing out of a plan that it sends, and the page keeps every member filled.
export interface Column { field: string, step: number, asNumber: boolean, figure: Figure | null, group: number }
export interface Operand { column: Column | null, text: string, operator: Operator, span: Schemas['PlanSpan'] }
export interface Condition { left: Operand[], sign: Sign, right: Operand[] }
export interface Group { conditions: Condition[] }
export interface Piece { text: string, column: Column | null, figure: Figure | null }
export interface Step {
  id: number
  shape: Shape
  with: string | null
  joins: { own: Column, other: Column | null }[]
  where: Group[]
  tests: Group[]
  anyGroup: boolean
  latest: boolean
  metres: number
  order: Column | null
  name: string
  value: Operand[]
}
export interface Plan {
  title: string
  table: string
  steps: Step[]
  byOther: boolean
  per: Schemas['PlanPeriod']
  lenient: boolean
  wording: Piece[]
  causes: string[]
  nextStep: string | null
}

export const createPlan = (): Plan =>
  ({ title: '', table: '', steps: [], byOther: false, per: 'none', lenient: false, wording: [], causes: [], nextStep: null })
export const copyPlan = (plan: Schemas['CheckPlan']) => JSON.parse(JSON.stringify(plan)) as Plan
export const createColumn = (field: string, step = 0): Column => ({ field, step, asNumber: false, figure: null, group: 0 })
export const createOperand = (operator: Operator = 'plus'): Operand => ({ column: null, text: '', operator, span: 'days' })
export const createCondition = (): Condition => ({ left: [createOperand()], sign: 'above', right: [createOperand()] })

export const shapeExamples: Record<Shape, string> = {
  filter: '仅保留符合条件的行，如接受日期晚于移出日期加 5 天',
  missing: '如在射线装置名单中，却不在许可证名单中',
  totals: '如全年移出量合计超过 100 吨，或与另一表的合计不符',
  paired: '如企业报告的数值与检测机构的数值不一致',
  present: '如停产期间有转移联单',
  earlier: '如同一辆车前后两次检验的发动机型号不同',
  near: '如图斑 500 米内有污染源',
  far: '如倾倒点 500 米内没有填埋场',
  computed: '如占比等于移出量除以产生量，供后续条件和表述使用',
}
export const needsTable = (shape: Shape) => ['missing', 'present', 'paired', 'near', 'far'].includes(shape)
export const isByDistance = (shape: Shape) => shape === 'near' || shape === 'far'
export const hasTests = (shape: Shape) => ['filter', 'totals', 'paired', 'earlier'].includes(shape)

export function createStep(plan: Plan, shape: Shape): Step {
  const isJoined = shape !== 'filter' && shape !== 'computed' && !isByDistance(shape)
  return {
    id: (plan.steps[plan.steps.length - 1]?.id ?? 0) + 1, shape, with: null,
    joins: isJoined ? [{ own: createColumn('单位'), other: null }] : [],
    where: [], tests: hasTests(shape) ? [{ conditions: [createCondition()] }] : [], anyGroup: false, latest: false, metres: 500,
    order: shape === 'earlier' ? createColumn('日期') : null, name: '', value: shape === 'computed' ? [createOperand()] : [],
  }
}
