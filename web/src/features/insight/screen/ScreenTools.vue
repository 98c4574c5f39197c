<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import { useSession } from '@/frame/session'
import { dayText } from '@/ui/format'

/** The settings available to a person standing at the screen. */
defineProps<{ hungUntil?: string | null, canTour: boolean }>()
const touring = defineModel<boolean>({ required: true })
const emit = defineEmits<{ hung: [] }>()
const session = useSession()

const DAYS = 30
const isConfirming = ref(false)
const refusal = ref('')

async function changeScreenKey(work: () => Promise<unknown>) {
  [isConfirming.value, refusal.value] = [false, '']
  await work().catch((thrown: unknown) => { refusal.value = asProblem(thrown).title })
  emit('hung')
}
const toggleFullscreen = () => (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen())
</script>

<template>
  <nav class="tools way" aria-label="屏幕设置">
    <template v-if="isConfirming">
      <span class="quiet">此后 {{ DAYS }} 天，该浏览器无需登录即可显示驾驶舱，其他页面仍须登录。</span>
      <button type="button" class="plain" @click="changeScreenKey(() => call('POST', '/api/screen/key', { days: DAYS }))">确认常驻显示</button>
      <button type="button" class="plain" @click="isConfirming = false">取消</button>
    </template>
    <template v-else>
      <span v-if="refusal" class="over" role="alert">{{ refusal }}</span>
      <button v-if="canTour" type="button" class="plain" @click="touring = !touring">{{ touring ? '停止轮播' : '轮播各区县' }}</button>
      <button type="button" class="plain" @click="toggleFullscreen">全屏</button>
      <button v-if="session.may('watchCrews')" type="button" class="plain" @click="isConfirming = true">{{ hungUntil ? '续期' : '大屏常驻显示' }}</button>
      <span v-if="hungUntil" class="quiet">常驻显示至 {{ dayText(hungUntil) }}</span>
      <button v-if="hungUntil && session.post" type="button" class="plain" @click="changeScreenKey(() => call('DELETE', '/api/screen/key'))">结束常驻显示</button>
      <RouterLink to="/">返回我的待办</RouterLink>
    </template>
  </nav>
</template>

<style scoped>
.tools { display: flex; gap: 28px; white-space: nowrap; }
</style>
