<script setup lang="ts">
import { computed } from 'vue'
import { online } from '../link/link'
import Icon from '../ui/Icon.vue'
import { files } from './held'
import { going } from './outbox'

/** Shows the upload status of a file. */
const props = defineProps<{ id: string }>()
const file = computed(() => files.value.find(one => one.id === props.id))
</script>

<template>
  <b v-if="file?.confirmed" class="with-icon good"><Icon name="done" :size="20" />服务器已确认</b>
  <b v-else-if="file?.refused" class="bad">未被接收：{{ file.refused }}</b>
  <span v-else-if="file && (file.sent > 0 || going === id)">
    <b class="near">已传 {{ Math.floor(file.sent * 100 / file.parts) }} %{{ online ? '' : '，等信号' }}</b>
    <progress :value="file.sent" :max="file.parts" />
  </span>
  <b v-else class="with-icon"><Icon name="phone" :size="20" />只在本机</b>
</template>

<style scoped>
b { font-size: 16px; font-weight: 600; }
progress { display: block; }
</style>
