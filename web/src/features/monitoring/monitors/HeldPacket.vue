<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { fullText } from '@/ui/format'
import PacketAnatomy from '../packets/PacketAnatomy.vue'

/** One quarantined packet: the reason, the remedy, and a breakdown of its bytes. */
const props = defineProps<{ id: string }>()
defineEmits<{ release: [], dismiss: [], allow: [suffix: string] }>()

const load = useLoad(() => get(`/api/quarantine/${props.id}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <dl class="term-list gap-below">
        <dt>原因</dt><dd>{{ data.row.detail }}</dd>
        <dt>办法</dt><dd>{{ data.row.cure }}</dd>
        <dt>到达</dt><dd>{{ fullText(data.row.receivedAt) }}，来自 {{ data.row.peer }}</dd>
      </dl>
      <p v-if="data.row.state !== 'released'" class="acts gap-below">
        <el-button type="primary" @click="$emit('release')">重放</el-button>
        <el-button v-if="data.suffix" @click="$emit('allow', data.suffix)">放行后缀 {{ data.suffix }} 并重放</el-button>
        <el-button @click="$emit('dismiss')">忽略</el-button>
      </p>
      <PacketAnatomy v-for="(report, index) in data.reports" :key="index" :report="report" :text="data.row.text" />
    </template>
  </LoadState>
</template>
