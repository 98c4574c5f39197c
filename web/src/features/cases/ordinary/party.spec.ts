import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { formProposed, kindOf, noResponsible, partyFaults, partyTyped, personTyped, responsibleFaults, type PartyTyped } from './party'

const party = (more: Partial<Schemas['Party']>) => ({ kind: 'organisation', name: '某厂', ...more }) as Schemas['Party']

// The first two characters of a credit code name the register and the kind of body (GB 32100-2015).
it.each([
  ['91', '某有限公司', 'legalPerson'], ['91', '某有限公司商州分公司', 'otherOrganisation'], ['91', '某中心（有限合伙）', 'otherOrganisation'],
  ['91', '某砖厂', undefined], ['92', '某餐馆', 'individualBusiness'], ['93', '某合作社', 'legalPerson'], ['12', '某医院', 'legalPerson'], ['51', '某公司', undefined],
])('proposes for the code %s and the name %s the kind %s', (code, name, form) => {
  expect(formProposed({ creditCode: `${code}611000MA00000000`, name })).toBe(form)
})

it('moves an identity number out of the field of the credit code, and guesses no kind', () => {
  const [identity, code] = ['61100219800101001X', '91611000MA00000000']
  expect(partyTyped(party({ creditCode: identity }))).toMatchObject({ form: null, creditCode: '', idNumber: identity })
  expect(partyTyped(party({ creditCode: code, operatorNumber: identity }))).toMatchObject({ creditCode: code, idNumber: identity })
  expect(partyTyped(party({ kind: 'person', creditCode: 'E1234567' }))).toMatchObject({ creditCode: '', idNumber: 'E1234567' })
  expect(['某厂', '王某'].map(name => partyTyped(party({ form: 'individualBusiness', name, legalRepresentative: '王某' })).name)).toEqual(['某厂', ''])
  expect([party({ form: 'legalPerson' }), party({ kind: 'person' }), party({})].map(kindOf)).toEqual(['法人', '公民（待确认）', '法人或者其他组织（待确认）'])
})

it.each<[Partial<PartyTyped>, string[]]>([
  [{ name: '某厂' }, ['party.form']], [{ form: 'legalPerson', name: '某厂' }, []], [{ form: 'legalPerson', name: ' ', representative: '王某' }, ['party.name']],
  [{ form: 'individualBusiness', representative: '王某' }, []], [{ form: 'individualBusiness' }, ['party.representative']],
])('finds in %j the faults %j', (typed, fields) => {
  expect(Object.keys(partyFaults({ ...partyTyped(), ...typed }))).toEqual(fields)
})

it('asks for name and position of each responsible person', () => {
  expect(responsibleFaults({ ...noResponsible(), persons: [personTyped('王某'), personTyped(' ', '厂长')] })).toEqual({
    'responsible.persons.0.position': ['请填写责任人员的职务'], 'responsible.persons.1.name': ['请填写责任人员的姓名'],
  })
})
