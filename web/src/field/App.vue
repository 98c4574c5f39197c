<script setup lang="ts">
import { watch, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { lostToCamera } from './link/camera'
import { noteRescuedFiles } from './notebook/rescued'
import CallSound from './site/CallSound.vue'
import { current as videoCall } from './site/videoCall'
import { night } from './ui/night'
import { said, say, unsay } from './ui/feedback'
import { disconnected } from './vault/connection'
import Disconnected from './vault/Disconnected.vue'
import Gate from './vault/Gate.vue'
import { reportsOnly, stage } from './vault/vault'

const [route, router] = [useRoute(), useRouter()]
watchEffect(() => {
  if (stage.value === 'leading' && route.path === '/' && router.hasRoute('review')) void router.replace({ name: 'review' })
  if (reportsOnly.value && route.matched.length > 0 && route.path === '/') void router.replace({ name: 'reports' })
  document.documentElement.classList.toggle('night', night.value)
})
router.beforeEach(unsay)
watch(() => stage.value === 'open', noteRescuedFiles, { once: true })
watch(() => stage.value === 'open', async () => {
  if (!lostToCamera) return
  await router.replace(lostToCamera)
  say('手机在拍摄时关闭了本应用。此前的记录均已保存；如未显示刚拍摄的内容，请重拍或从相册加入。', true)
}, { once: true })
</script>

<template>
  <RouterView v-if="stage === 'open' || stage === 'leading'" :key="route.path" />
  <Gate v-else-if="stage !== 'waking'" />
  <Disconnected v-if="disconnected" />
  <CallSound v-if="videoCall && stage === 'open'" v-bind="videoCall" />
  <button v-if="said" type="button" class="said" :class="{ bad: said.bad, lower: videoCall }" role="alert" @click="said = undefined">{{ said.text }}</button>
</template>

<style scoped>
.said {
  position: fixed; z-index: 30; top: calc(56px + env(safe-area-inset-top)); left: 12px; right: 12px; max-width: 616px; margin: 0 auto; padding: 14px 16px;
  border: 0; border-radius: 8px; background: var(--dark); color: #fff; text-align: left; box-shadow: 0 6px 20px rgb(0 0 0 / 25%);
}
/* Good news lies on the strip, and in nobody's way. */
.said:not(.bad) { top: env(safe-area-inset-top); left: 0; right: 0; max-width: 640px; padding: 11px 16px; border-radius: 0; }
.said:not(.bad) { background: #1f6f5c; box-shadow: none; pointer-events: none; }
.said.bad { background: #a93226; color: #fff; }
/* The button that hangs up stays within reach. */
.said.bad.lower { margin-top: 52px; }
</style>
