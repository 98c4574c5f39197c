import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { curbAsking } from './curb'

type OfFilled = (filled: object) => Record<string, { required?: boolean }>

it.each<[string, object, boolean]>([
  ['reviewGround', { founded: 'yes' }, true], ['reviewGround', { founded: 'no' }, false],
  ['supervise', {}, false], ['supervise', { finding: 'obeyed' }, false], ['supervise', { finding: 'defied' }, true],
  ['followUp', { relapsed: true }, true], ['followUp', { relapsed: false }, false],
])('asks for proof in %s with %j: %s', (act, filled, required) => {
  expect((curbAsking(act, true, undefined).overrides as unknown as OfFilled)(filled).fileIds!.required).toBe(required)
})

it('sends a finding as true only where yes was chosen', () => {
  const sent = (act: string, filled: object) => (curbAsking(act, true, undefined).more as unknown as OfFilled)(filled)
  expect(['yes', 'no'].map(founded => sent('reviewGround', { founded }))).toEqual([{ founded: true }, { founded: false }])
  expect(['yes', 'no'].map(approved => sent('recordReply', { approved }))).toEqual([{ approved: true }, { approved: false }])
})

it('offers only the grounds of closing, and ends no served order as a mistake', () => {
  const rules = { grounds: [{ id: 'a', measure: 'closing', text: '两年内两次' }, { id: 'b', measure: 'seizure', text: '暗管' }] } as unknown as Schemas['MeasureRules']
  expect(curbAsking('refer', true, rules).overrides).toEqual({ groundId: { choices: { a: '两年内两次' } } })
  expect(curbAsking('end', false, rules).overrides).toHaveProperty('ground.choices.mistaken')
  expect(curbAsking('end', true, rules).overrides).not.toHaveProperty('ground.choices.mistaken')
})
