import { computed } from 'vue'
import { waiting } from '../samples/handovers'
import { unsentPoints } from '../site/recorder'
import { stranded } from '../vault/stranded'
import { isRefused, letters } from './letters'

/** The unsent items outside any notebook, each with the page that shows it. */
export const besides = computed(() => {
  const messageCount = letters.now.value.filter(one => one.kind !== 'track' && 'taskId' in one && !isRefused(one)).length
  return [
    ...unsentPoints.value > 0 ? [{ word: `${unsentPoints.value} 个位置`, path: '/site' }] : [],
    ...messageCount > 0 ? [{ word: `${messageCount} 条消息`, path: '/site' }] : [],
    ...waiting.value.length > 0 ? [{ word: '样品交接', path: '/samples' }] : [],
    ...letters.now.value.some(one => one.kind === 'served') ? [{ word: '送达回证', path: '/serve' }] : [],
    ...stranded.value.some(one => one.key) ? [{ word: '原密钥加密的内容', path: undefined }] : [],
  ]
})
