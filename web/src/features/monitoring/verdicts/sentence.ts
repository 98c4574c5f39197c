import { plainText } from '@/ui/format'

/** A verdict's sentence for reading. The stored sentence never changes, and it gives the threshold of repeated exceedances as if it were a second count. */
export const sentenceText = (sentence: string) => plainText(sentence).replace(/(第\d+次[^，。]*)，达到(\d+)次，/g, '$1，已达到认定标准（$2次及以上），')
