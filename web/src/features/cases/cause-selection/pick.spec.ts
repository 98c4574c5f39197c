import { expect, it } from 'vitest'
import { causeBody, fits, pickedOf, pickFault, piecesOf, plainTier, TYPED, type TierOffer } from './pick'

const tier = (key: string, more: Partial<TierOffer> = {}) => ({ key, aggravated: false, parties: [], ...more }) as TierOffer

it('chooses a tier only where nothing is left to choose', () => {
  const firms: Partial<TierOffer> = { parties: ['legalPerson'] }
  const small: Partial<TierOffer> = { parties: ['naturalPerson'] }
  const all = [tier('dispose', firms), tier('collect', firms), tier('small', small), tier('serious', { ...small, aggravated: true })]
  expect(plainTier(all.filter(one => fits(one, 'legalPerson')))).toBeUndefined()
  expect(plainTier(all.filter(one => fits(one, 'naturalPerson')))?.key).toBe('small')
})

it('lights the clause of the fine and leaves the words as they are', () => {
  const text = '责令改正，没收违法所得，并处二万元以上十万元以下的罚款。'
  const pieces = piecesOf(text, ['并处二万元以上十万元以下的罚款'], ['没收违法所得'])
  expect(pieces.map(one => one.words).join('')).toBe(text)
  expect(pieces.filter(one => one.look).map(one => one.look)).toEqual(['marked', 'lit'])
})

it('sends what was typed only with the typed basis', () => {
  const picked = { ...pickedOf({ causeCode: 'V040', causeKey: 'V040/code/plan' }) }
  expect(causeBody(picked)).toEqual({ causeCode: 'V040', causeKey: 'V040/code/plan', typedBasis: null })
  expect(pickFault({ ...picked, code: TYPED })).toContain('违反的条款')
})
