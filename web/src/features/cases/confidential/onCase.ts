import type { OnCase } from '../ordinary/beside'

export default { begins: ['beginSpecial'] } satisfies OnCase
