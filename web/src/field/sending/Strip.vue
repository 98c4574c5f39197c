<script setup lang="ts">
import { computed } from 'vue'
import { clockHeld, online, signedOut } from '../link/link'
import { mediumWords } from '../notebook/notes'
import { recording } from '../site/recorder'
import Icon from '../ui/Icon.vue'
import { stranded } from '../vault/stranded'
import { stage } from '../vault/vault'
import { besides } from './besides'
import { anyWaits, files, filesText, notebooks, unconfirmed } from './held'
import { letters } from './letters'
import { going } from './outbox'

/** A strip on every page that shows whether the phone is online and what is waiting to be sent. It is never red, because being offline is not an error. */
const flowing = computed(() => online.value && !signedOut.value)
const text = computed(() => {
  if (clockHeld.value) return '服务器日期待系统管理员确认，暂停上传'
  const linkText = online.value ? signedOut.value ? '登录已过期' : '在线' : '离线'
  if (stage.value === 'leading') return linkText
  const file = files.value.find(one => one.id === going.value)
  if (flowing.value && file) return `${linkText} · 正在传${mediumWords[file.medium]}${file.parts > 1 ? ` ${Math.floor(file.sent * 100 / file.parts)} %` : ''}`
  if ([...notebooks.value, ...unconfirmed.value, ...letters.now.value].some(one => one.refused)) return `${linkText} · 有记录未被接收`
  if (stranded.value.some(one => !one.key)) return `${linkText} · 部分内容无法读取`
  const exhibits = unconfirmed.value.filter(one => one.medium !== 'signature')
  const notebookText = new Set(exhibits.map(one => one.medium)).size > 2 ? `${exhibits.length} 份证据` : filesText(exhibits) || '记录'
  const pendingItems = [...anyWaits.value ? [notebookText] : [], ...besides.value.map(one => one.word)]
  return `${linkText} · ${pendingItems.length > 0 ? `${pendingItems.join('、')}待传` : '已全部上传'}`
})
</script>

<template>
  <RouterLink to="/outbox" class="strip" :class="{ flowing }">
    <Icon :name="online ? 'online' : 'offline'" /><span role="status">{{ text }}</span><b v-if="recording && $route.path !== '/site'">轨迹已开</b>
    <Icon name="next" :size="18" />
  </RouterLink>
</template>

<style scoped>
.strip { display: flex; align-items: center; gap: 10px; min-height: 48px; padding: env(safe-area-inset-top) 16px 0; background: var(--dark); color: #fff; }
.flowing { background: var(--accent-soft); color: var(--ink); }
span { flex: 1; overflow: hidden; font-size: 16px; text-overflow: ellipsis; white-space: nowrap; }
</style>
