import { expect, test } from 'vitest'
import { sentenceText } from './sentence'

test('the threshold of repeated exceedances does not read as a second count', () => {
  expect(sentenceText('日均值在7日内第7次超标，达到3次，按多次超标处理。')).toBe('日均值在7日内第7次超标，已达到认定标准（3次及以上），按多次超标处理。')
  expect(sentenceText('烟尘小时均值35.2 mg/m³，超过限值30 mg/m³。')).toBe('烟尘小时均值35.2 mg/m³，超过限值30 mg/m³。')
})
