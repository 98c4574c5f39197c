/** As much of the interface document as its page reads. */
export interface Schema {
  '$ref'?: string
  'type'?: string | string[]
  'format'?: string
  'enum'?: (string | null)[]
  'oneOf'?: Schema[]
  'items'?: Schema
  'properties'?: Record<string, Schema>
  'required'?: string[]
  'x-fields'?: Record<string, { label: string }>
  'x-words'?: Record<string, { word: string }>
}
interface Media { schema?: Schema, example?: unknown, examples?: Record<string, { $ref: string }> }
interface Content { content?: Record<string, Media> }
interface Operation {
  tags: string[]
  summary?: string
  description: string
  parameters?: { name: string, in: string, required?: boolean, schema: Schema, example?: string | number | boolean }[]
  requestBody?: Content
  responses: Record<string, Content>
  security?: Record<string, unknown>[]
}
export interface Description {
  tags: { name: string, description?: string }[]
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema>, examples: Record<string, { value: unknown }> }
}
export interface Call extends Operation { method: string, path: string, group: string, forKeys: boolean, forPages: boolean }

const nameIn = (reference: string) => reference.slice(reference.lastIndexOf('/') + 1)

export function callsOf({ tags, paths }: Description): Call[] {
  const groups = new Map(tags.map(tag => [tag.name, tag.description]))
  return Object.keys(paths).sort().flatMap(path => Object.entries(paths[path]!).map(([method, call]) => ({
    ...call, method: method.toUpperCase(), path, group: groups.get(call.tags[0]!) ?? '其他', forKeys: call.security?.some(by => 'key' in by) ?? false,
    forPages: 'x-stable' in call && !call['x-stable'],
  })))
}

/** Calls that hold each of the words, in their summary, group, method or path. */
export function search(calls: readonly Call[], text: string) {
  const words = text.toLowerCase().split(/\s+/)
  return calls.filter(call => words.every(word => `${call.summary} ${call.group} ${call.method} ${call.path}`.toLowerCase().includes(word)))
}

/** The example of a body or an answer as text; none where it is no JSON. */
export function exampleOf({ components }: Description, of?: Content) {
  const json = of?.content?.['application/json']
  const shared = json?.examples?.example
  return json && JSON.stringify(shared ? components.examples[nameIn(shared.$ref)]!.value : json.example, undefined, 2)
}

function resolved(description: Description, schema: Schema): Schema {
  const part = schema.oneOf?.find(one => one.type !== 'null') ?? schema
  return part.$ref ? description.components.schemas[nameIn(part.$ref)]! : part
}

const typeWords: Record<string, string> = {
  'string': '文字', 'integer': '整数', 'number': '数值', 'boolean': '是否', 'array': '列表', 'date': '日期', 'date-time': '时刻', 'binary': '文件',
}

/** What a call takes in its path, its query and its body. */
export function fieldsOf(description: Description, call: Call) {
  const field = (name: string, place: string, required: boolean, schema: Schema, label = '') => {
    const meant = resolved(description, schema)
    const type = [meant.type ?? []].flat().find(one => one !== 'null') ?? ''
    const choices = (meant.enum ?? []).flatMap(code => (code === null ? [] : [{ code, word: meant['x-words']?.[code]?.word ?? '' }]))
    const word = typeWords[meant.format ?? ''] ?? typeWords[type] ?? '对象'
    const nullable = [schema, ...schema.oneOf ?? []].some(one => [one.type].flat().includes('null'))
    return { name, place, required: required && !nullable, label, choices, type: choices.length ? '选项' : word }
  }
  const body = resolved(description, Object.values(call.requestBody?.content ?? {})[0]?.schema ?? {})
  return [
    ...(call.parameters ?? []).map(one => field(one.name, one.in === 'path' ? '路径' : one.in === 'query' ? '查询' : '请求头', one.required ?? false, one.schema)),
    ...Object.entries(body.properties ?? {})
      .map(([name, schema]) => field(name, '正文', body.required?.includes(name) ?? false, schema, body['x-fields']?.[name]?.label)),
  ]
}

const quoted = (text: string) => `'${text.replace(/'/g, `'\\''`)}'`

/** The call for a shell, with the token in a variable. */
export function curlOf(description: Description, call: Call, origin: string) {
  const needed = (call.parameters ?? []).filter(one => one.required).map(one => ({ ...one, text: encodeURIComponent(String(one.example)) }))
  const path = needed.reduce((all, one) => all.replace(`{${one.name}}`, one.text), call.path)
  const query = needed.filter(one => one.in === 'query').map(one => `${one.name}=${one.text}`).join('&')
  const body = exampleOf(description, call.requestBody)
  const parts = call.requestBody?.content?.['multipart/form-data'] ? fieldsOf(description, call).filter(one => one.type === '文件') : []
  return [
    `curl ${call.method === 'GET' ? '' : `-X ${call.method} `}${quoted(origin + path + (query && `?${query}`))}`,
    ...(call.security ? ['-H "Authorization: Bearer $TOKEN"'] : call.method === 'GET' ? [] : [`-H 'X-Requested-With: qingjian'`]),
    ...(body ? [`-H 'Content-Type: application/json'`, `-d ${quoted(body)}`] : []),
    ...parts.map(one => `-F ${quoted(`${one.name}=@文件名`)}`),
  ].join(' \\\n  ')
}
