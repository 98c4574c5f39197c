import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateWord } from '@/ui/tone'

export type Trial = Schemas['ListDraftsTrial']

export type Difference = Schemas['ListDifferencesRow']

export const draftStates = words.DraftState

/** The labels for a trial's differences. A draft of patterns changes which models hit and which clues are raised; any other draft changes verdicts. */
export const changesOf = (ofClues: boolean): Record<Difference['change'], StateWord> => (ofClues
  ? { 'newly': { word: '新增提示', tone: 'blue' }, 'no-longer': { word: '不再提示', tone: 'paused' } }
  : { 'newly': { word: '新增超标', tone: 'bad' }, 'no-longer': { word: '不再超标', tone: 'good' }, 'other': { word: '其他变化', tone: 'plain' } })
