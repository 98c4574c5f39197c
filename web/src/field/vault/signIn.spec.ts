import 'fake-indexeddb/auto'
import { expect, it, vi } from 'vitest'
import { call, get } from '@/api/client'
import { signedOut } from '../link/link'
import { changePassword, fieldPost, followOwner, phone, signIn, stage, wake, type Phone } from './vault'

let named: string | null = null
const namedPost = () => get('/api/field/now').then(() => named)

function serve(duties: string[], passwordDue = false) {
  const posts = [{ id: 'older', role: 'other' }, { id: 'field', role: 'enforcementOfficer' }]
  const session = { name: '田甜', duties, passwordDue, post: posts[0], posts }
  vi.stubGlobal('isSecureContext', true)
  vi.stubGlobal('fetch', async (request: Request) => {
    named = request.headers.get('X-Post')
    if (request.url.endsWith('/password')) session.passwordDue = false
    if (request.url.endsWith('/post') && (await request.text()).includes('field')) session.duties = ['inspect']
    return Response.json(session)
  })
}

it('lets nobody past a first password, not by a reload either, until it is changed', async () => {
  serve(['inspect'], true)
  expect(await signIn('tt', 'slip')).toBe(false)
  await wake()
  expect(stage.value).toBe('sign-in')
  await changePassword('slip', 'own')
  expect(stage.value).toBe('set-up')
})

it('takes the post of an officer, except for a head, who is offered it', async () => {
  serve(['readClues', 'triageClues'])
  await signIn('tt', 'own')
  expect([stage.value, fieldPost()?.id]).toEqual(['leading', 'field'])
  expect(await namedPost()).toBe('older')
  serve(['readClues'])
  await signIn('tt', 'own')
  expect([stage.value, fieldPost()]).toEqual(['set-up', undefined])
  expect(await namedPost()).toBeNull()
})

it('neither acts nor signs in as a namesake of the person who enrolled the phone', async () => {
  phone.value = { personId: 'tian', personName: '田甜' } as Phone
  const done: string[] = []
  vi.stubGlobal('fetch', (request: Request) => {
    if (request.headers.get('X-Person') === 'tian') return Promise.resolve(Response.json({ code: 'other-person', title: '别人的账号' }, { status: 401 }))
    done.push(`${request.method} ${new URL(request.url).pathname}`)
    return Promise.resolve(Response.json({ name: '田甜' }))
  })
  await expect(call('POST', '/api/backups')).rejects.toThrow('别人的账号')
  await expect(signIn('tt2', 'own')).rejects.toThrow('本机由田甜登记')
  expect([signedOut.value, done]).toEqual([true, ['POST /api/session', 'DELETE /api/session']])
  phone.value = undefined
})

it('follows its account to the person to whom that is joined, and still names the id of the enrolment after a restart', async () => {
  phone.value = { personId: 'loose', personName: '小田' } as Phone
  const owners: (string | null)[] = []
  vi.stubGlobal('isSecureContext', true)
  vi.stubGlobal('fetch', (request: Request) => {
    owners.push(request.headers.get('X-Person'))
    return Promise.resolve(Response.json({ name: '田甜', duties: ['inspect'] }))
  })
  await followOwner('wrong')
  await followOwner('tian')
  await wake()
  expect([phone.value.personId, phone.value.personName, new Set(owners)]).toEqual(['tian', '田甜', new Set(['loose'])])
  phone.value = undefined
})
