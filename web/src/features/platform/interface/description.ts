/** The part of the OpenAPI document that the interface page reads. */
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

/** Finds the calls that contain every search word in their summary, group, method or path. */
export function search(calls: readonly Call[], text: string) {
  const words = text.toLowerCase().split(/\s+/)
  return calls.filter(call => words.every(word => `${call.summary} ${call.group} ${call.method} ${call.path}`.toLowerCase().includes(word)))
}

/** The example of a request body or a response as text; undefined if it is not JSON. */
export function exampleOf({ components }: Description, of?: Content) {
  const json = of?.content?.['application/json']
  const sharedExample = json?.examples?.example
  return json && JSON.stringify(sharedExample ? components.examples[nameIn(sharedExample.$ref)]!.value : json.example, undefined, 2)
}

function resolveSchema(description: Description, schema: Schema): Schema {
  const part = schema.oneOf?.find(one => one.type !== 'null') ?? schema
  return part.$ref ? description.components.schemas[nameIn(part.$ref)]! : part
}

const typeWords: Record<string, string> = {
  'string': '文字', 'integer': '整数', 'number': '数值', 'boolean': '是否', 'array': '列表', 'date': '日期', 'date-time': '时刻', 'binary': '文件',
}

/** Lists the parameters of a call in its path, its query and its body. */
export function fieldsOf(description: Description, call: Call) {
  const field = (name: string, place: string, required: boolean, schema: Schema, label = '') => {
    const target = resolveSchema(description, schema)
    const type = [target.type ?? []].flat().find(one => one !== 'null') ?? ''
    const choices = (target.enum ?? []).flatMap(code => (code === null ? [] : [{ code, word: target['x-words']?.[code]?.word ?? '' }]))
    const word = typeWords[target.format ?? ''] ?? typeWords[type] ?? '对象'
    const nullable = [schema, ...schema.oneOf ?? []].some(one => [one.type].flat().includes('null'))
    return { name, place, required: required && !nullable, label, choices, type: choices.length ? '选项' : word }
  }
  const body = resolveSchema(description, Object.values(call.requestBody?.content ?? {})[0]?.schema ?? {})
  return [
    ...(call.parameters ?? []).map(one => field(one.name, one.in === 'path' ? '路径' : one.in === 'query' ? '查询' : '请求头', one.required ?? false, one.schema)),
    ...Object.entries(body.properties ?? {})
      .map(([name, schema]) => field(name, '正文', body.required?.includes(name) ?? false, schema, body['x-fields']?.[name]?.label)),
  ]
}

const quoteForShell = (text: string) => `'${text.replace(/'/g, `'\\''`)}'`

/** Builds a curl command for the call, with the token in a shell variable. */
export function curlOf(description: Description, call: Call, origin: string) {
  const requiredParams = (call.parameters ?? []).filter(one => one.required).map(one => ({ ...one, text: encodeURIComponent(String(one.example)) }))
  const path = requiredParams.reduce((all, one) => all.replace(`{${one.name}}`, one.text), call.path)
  const query = requiredParams.filter(one => one.in === 'query').map(one => `${one.name}=${one.text}`).join('&')
  const body = exampleOf(description, call.requestBody)
  const fileFields = call.requestBody?.content?.['multipart/form-data'] ? fieldsOf(description, call).filter(one => one.type === '文件') : []
  return [
    `curl ${call.method === 'GET' ? '' : `-X ${call.method} `}${quoteForShell(origin + path + (query && `?${query}`))}`,
    ...(call.security ? ['-H "Authorization: Bearer $TOKEN"'] : call.method === 'GET' ? [] : [`-H 'X-Requested-With: qingjian'`]),
    ...(body ? [`-H 'Content-Type: application/json'`, `-d ${quoteForShell(body)}`] : []),
    ...fileFields.map(one => `-F ${quoteForShell(`${one.name}=@文件名`)}`),
  ].join(' \\\n  ')
}
