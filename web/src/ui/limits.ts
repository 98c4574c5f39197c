import { fieldsOf } from './formOptions'

/** For a form with its own layout: the most characters of a field of what is sent to a path. */
export const maxLengthOf = (path: string, key: string) => fieldsOf(path)?.find(field => field.key === key)?.most
