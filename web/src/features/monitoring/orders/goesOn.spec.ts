import { expect, it } from 'vitest'
import { goesOn } from './order'

it('says 持续中 only of what the server watches to its end', () => {
  const triggers = ['hour_exceeded', 'silence', 'day_exceeded', 'constant_value', 'false_mark']
  expect(triggers.filter(trigger => goesOn({ trigger, ongoing: true }))).toEqual(['hour_exceeded', 'silence'])
  expect(goesOn({ trigger: 'silence', ongoing: false })).toBe(false)
})
