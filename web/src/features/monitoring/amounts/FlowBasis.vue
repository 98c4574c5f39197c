<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import { dayText, shortText } from '@/ui/format'
import FlowBasisDialog from './FlowBasisDialog.vue'

/** 流量基准 of a gas outlet: the state (standard or actual, dry or wet) in which its flow is reported, from a given day. */
const props = defineProps<{ outlet: string }>()
const session = useSession()
const load = useLoad(() => get('/api/amounts/flow-basis', { outletId: props.outlet }))
const lines = computed(() => (load.data.value ?? []).filter(line => !line.supersededAt))
/** The start date of a basis that has always applied. */
const EARLIEST = '2017-01-01'
const dialog = ref<InstanceType<typeof FlowBasisDialog>>()
</script>

<template>
  <div class="in-row-wide">
    <p v-if="lines.length === 0" class="hint">流量基准：未登记，暂不计算排气量。</p>
    <p v-for="line in lines" :key="line.id" class="hint">
      流量基准：{{ line.fromOn > EARLIEST ? `自 ${dayText(line.fromOn)} 起为` : ''
      }}{{ line.word }}{{ line.atmosphericPa ? `，大气压 ${line.atmosphericPa} Pa` : '' }}{{ line.note ? `（${line.note}）` : '' }}。{{ line.setBy }}，{{
        shortText(line.setAt)
      }}
    </p>
    <el-button v-if="session.may('editSources')" size="small" @click="dialog?.begin([outlet], load.reload)">登记流量基准</el-button>
    <FlowBasisDialog ref="dialog" />
  </div>
</template>
