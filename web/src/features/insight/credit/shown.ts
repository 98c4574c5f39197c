import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateWord } from '@/ui/tone'

/** The party sees a published decision as 公示中, because 已公开 in green would wrongly look like good news. */
export const shownStates: Readonly<Record<Schemas['PublicationState'], StateWord>> = { ...words.PublicationState, published: { word: '公示中', tone: 'accent' } }
