import { describe, expect, it } from 'vitest'
import { refusals } from '@/api/refusals'

describe('the help page', () => {
  it('knows each code of the server with its sentence', () => {
    expect(refusals.length).toBeGreaterThan(400)
    expect(refusals.find(one => one.code === 'window-open')?.says.join()).toContain('期满次日起才能作出决定')
    expect(refusals.find(one => one.code === 'not-found')?.says.join()).toContain('没有找到这条记录')
    expect(refusals.find(one => one.code === 'duty-due')?.says.join()).toContain('“完成期限”没有填写')
    // What is filled in at run time is a gap, never a piece of code.
    expect(refusals.filter(one => one.says.some(said => /=>|\?\?|ToString|\w\(\w/.test(said))).map(one => one.code)).toEqual([])
  })
})
