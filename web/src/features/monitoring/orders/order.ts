import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { tabsOf, type StateTab } from '@/ui/list/columns'

export type OrderState = Schemas['OrderState']

export const orderStates = words.OrderState

export const orderTabs: StateTab[] = [...tabsOf(orderStates), { key: 'overdue', word: '逾期', across: true }]

export const classWords: Record<string, string> = { warning: '事前预警', dispatch: '事中调度', handling: '事后处理' }

/** Figures of the statistics, as filters of the list. */
export const measureWords: Record<string, string> = { issued: '下发（不含撤销）', received: '已签收', needed: '须反馈', answered: '已反馈', onTime: '按期反馈', closed: '已办结' }

export type OrderRow = Schemas['ListOrdersRow']

export type StatedMark = Schemas['StatedMark']

export type OrderAnswerView = Schemas['ReadOrderAnswerView']

export type OrderFileView = Schemas['ReadOrderOrderFile']

// The server reports the end of these. Other orders are about something that is over, such as a day's mean or a mark, or whose end nobody watches.
const watchedToTheEnd = new Set([
  'hour_exceeded', 'hour_warning', 'hour_dispatch', 'persistent_hours', 'low_temperature', 'silence', 'link_abnormal', 'data_missing', 'calibration_missed',
])

export const goesOn = (order: Pick<OrderRow, 'ongoing' | 'trigger'>) => order.ongoing && watchedToTheEnd.has(order.trigger)

export const isWaiting = (state: OrderState) => state === 'issued' || state === 'sentBack'
