import { describe, expect, it } from 'vitest'
import { callsOf, curlOf, fieldsOf, search, type Description } from './description'

const description: Description = {
  tags: [{ name: 'orders', description: '电子督办' }, { name: 'new' }],
  paths: {
    '/api/orders/{id}/answer': {
      post: {
        tags: ['orders'], summary: '督办单：反馈', description: '', security: [{ token: [] }], responses: { 204: {} },
        parameters: [
          { name: 'id', in: 'path', required: true, schema: { type: 'string' }, example: 'a1' },
          { name: 'at', in: 'query', required: true, schema: { type: 'string', format: 'date-time' }, example: '09:30+08:00' },
          { name: 'page', in: 'query', schema: { type: 'integer' } },
        ],
        requestBody: { content: { 'application/json': { schema: { $ref: '#/x/Answer' }, examples: { example: { $ref: '#/x/Answer' } } } } },
      },
    },
    '/api/new': { get: { tags: ['new'], description: '', security: [{ token: [] }, { key: [] }], responses: {} } },
  },
  components: {
    schemas: {
      Answer: {
        'required': ['cause'],
        'properties': { cause: { oneOf: [{ type: 'null' }, { $ref: '#/x/Cause' }] } },
        'x-fields': { cause: { label: '原因' } },
      },
      Cause: { 'enum': ['fault'], 'x-words': { fault: { word: '故障' } } },
    },
    examples: { Answer: { value: `it's` } },
  },
}
const calls = callsOf(description)

describe('the page of the interface', () => {
  it('finds calls by all words, and keeps those of a group without a name', () => {
    expect(calls.map(call => [call.group, call.forKeys])).toEqual([['其他', true], ['电子督办', false]])
    expect(search(calls, ' 督办 post').map(call => call.path)).toEqual(['/api/orders/{id}/answer'])
    expect(search(calls, '督办 get')).toEqual([])
  })

  it('takes a call for one of the pages only where the description says that it is not stable', () => {
    const call = { tags: [], description: '', responses: {} }
    const [ofPages, stable] = [{ ...call, 'x-stable': false }, { ...call, 'x-stable': true }]
    expect(callsOf({ ...description, paths: { '/a': { get: ofPages, put: stable, post: call } } }).map(one => one.forPages)).toEqual([true, false, false])
  })

  it('writes a call that a shell reads as it is meant', () => {
    expect(curlOf(description, calls[1]!, 'https://house').split(' \\\n  ')).toEqual([
      `curl -X POST 'https://house/api/orders/a1/answer?at=09%3A30%2B08%3A00'`, '-H "Authorization: Bearer $TOKEN"',
      `-H 'Content-Type: application/json'`, `-d '"it'\\''s"'`,
    ])
  })

  it('says of each field where it goes and what it takes', () => {
    expect(fieldsOf(description, calls[1]!).map(one => `${one.place} ${one.type} ${one.required} ${one.label}${one.choices[0]?.word ?? ''}`))
      .toEqual(['路径 文字 true ', '查询 时刻 true ', '查询 整数 false ', '正文 选项 false 原因故障'])
  })
})
