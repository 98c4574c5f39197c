<script setup lang="ts" generic="T">
import { watch } from 'vue'
import type { Load } from '@/ui/useLoad'
import { online, signedOut } from '../link/link'
import { stage } from '../vault/vault'

/** Shows the state and result of a request to the server. No review data is stored on the phone, so without a network a notice is shown. */
const props = defineProps<{ load: Load<T> }>()
defineSlots<{ default(props: { data: T }): unknown }>()
watch(online, () => { if (online.value && props.load.problem.value) void props.load.reload() })
</script>

<template>
  <div class="pad">
    <template v-if="signedOut">
      <p class="note" role="alert">登录已过期。</p>
      <button v-if="stage === 'leading'" type="button" class="button" @click="stage = 'sign-in'">重新登录</button>
    </template>
    <p v-else-if="!online && (load.problem.value || load.data.value !== undefined)" class="note" role="alert">
      当前无网络。审批和现场动态需联网使用，内容不保存在手机中{{ load.data.value === undefined ? '' : '；以下为断网前的内容' }}。
    </p>
    <template v-else-if="load.problem.value">
      <p class="note bad" role="alert">{{ load.problem.value.message }}</p>
      <button type="button" class="button" @click="load.reload()">重试</button>
    </template>
    <slot v-if="load.data.value !== undefined && !signedOut" :data="load.data.value" />
    <p v-else-if="load.loading.value" class="hint">正在读取…</p>
  </div>
</template>
