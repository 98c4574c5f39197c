import { fieldsOf } from './formOptions'

/** For a form with its own layout: the maximum length of a field in the request sent to a path. */
export const maxLengthOf = (path: string, key: string) => fieldsOf(path)?.find(field => field.key === key)?.most
