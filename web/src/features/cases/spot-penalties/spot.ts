import type { RowOf } from '@/api/served'
import { yuan } from '../ordinary/case'

export type Spot = RowOf<'/api/spot-penalties'>

export const penaltyOf = (it: Spot) => [...(it.warning ? ['警告'] : []), ...(it.fine ? [`罚款 ${yuan(it.fine)}`] : [])].join('；')
export const officersOf = (it: Spot) => it.officers.map(one => one.name).join('、')
