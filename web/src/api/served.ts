import type { components, paths } from './schema'

/** What the server names in its interface document. */
export type Schemas = components['schemas']

/** Types of the answers, queries and bodies, taken from the interface document by the path that is asked. */
export type Verb = 'get' | 'post' | 'put' | 'delete'

// `/api/orders/${string}` as a page writes it and `/api/orders/{id}` as the document has it are both `/api/orders/{}`.
type Segment<S extends string> = Record<never, never> extends Record<S, unknown> ? '{}' : S extends `{${string}}` ? '{}' : S
type Shape<P extends string> = P extends `${infer Head}/${infer Rest}` ? `${Segment<Head>}/${Shape<Rest>}` : Segment<P>
type Shaped = { [P in keyof paths as Shape<P>]: paths[P] }
// The compiler works out the keys of an interface once, and those of a type with renamed keys anew at each use.
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
interface Known extends Shaped {}
type ServedBy<V extends Verb> = { [S in keyof Known]: Known[S] extends Record<V, object> ? S : never }[keyof Known]
type Member<T, Key> = Key extends keyof T ? T[Key] : never
type Operation<V extends Verb, P extends string> = Member<Member<Known, Shape<P>>, V>

/** Lets a path through which the server answers with this verb; any other does not fit the argument. */
export type Served<V extends Verb, P extends string> = Shape<P> extends ServedBy<V> ? unknown : { notInTheInterfaceDocument: Shape<P> }

type JsonOf<T> = T extends { content: { 'application/json': infer Json } | { 'application/geo+json': infer Json } } ? Json : undefined
type Good<T> = T extends { responses: infer All } ? All[keyof All & (200 | 201)] : never

/** What the server answers; undefined where it only says that it is done. */
export type Answer<P extends string, V extends Verb = 'get'> = JsonOf<Good<Operation<V, P>>>

export type QueryOf<P extends string, V extends Verb = 'get'> = Operation<V, P> extends { parameters: { query?: infer Q } } ? NonNullable<Q> : never

/** What is sent; a form where the server takes a file. */
export type BodyOf<V extends Verb, P extends string> = Operation<V, P> extends { requestBody?: infer B }
  ? B extends { content: { 'multipart/form-data': unknown } } ? FormData : JsonOf<B>
  : undefined

/** An argument which can be left out when nothing in it is needed. */
export type Given<T> = [T] extends [undefined] ? [] : Record<never, never> extends T ? [T?] : [T]

/** One page of a list, as every list answers it. */
export type Page<Row> = Omit<Schemas['PageOfListCasesRow'], 'items'> & { items: Row[] }

/** A row of the list at a path; never where no list is. */
export type RowOf<P extends string> = Answer<P> extends { items: (infer Row)[], total: number } ? Row : never

/** Lets a path through at which the server answers a list of such rows. */
export type Lists<Row, P extends string> = [RowOf<P>] extends [never]
  ? { noListInTheInterfaceDocument: P }
  : RowOf<P> extends Row
    ? unknown
    : { hasOtherRows: P }

/** What the server knows of a stored file. */
export type StoredFile = Answer<'/api/files', 'post'>

/** What the detail page of an entity with a state machine reads. */
export interface EntityDetails<Thing> {
  thing: Thing
  version: number
  steps: Schemas['StepView'][]
  papers: Schemas['PaperLink'][]
  next: Schemas['NextAction'][]
  /** Its deadline is running. */
  running?: boolean
}

/** The entity at a path; never where the server returns no entity details there. */
export type EntityOf<P extends string> = Answer<P> extends EntityDetails<infer Thing> ? NonNullable<Thing> : never

/** Accepts a path at which the server returns the details of one entity. */
export type Files<P extends string> = [EntityOf<P>] extends [never] ? { noFileInTheInterfaceDocument: P } : unknown
