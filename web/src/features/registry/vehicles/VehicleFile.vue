<script setup lang="ts">
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

/** A vehicle with every inspection, newest first. */
const props = defineProps<{ vehicle: RowOf<'/api/vehicles'> }>()
const emit = defineEmits<{ changed: [] }>()
const load = useLoad(() => get(`/api/vehicles/${props.vehicle.id}/checks`))
const facts = { plateKind: '号牌种类', kind: '类型', fuel: '燃料', stage: '排放阶段', owner: '所有人', divisionName: '区划', registeredOn: '登记日期' } as const
</script>

<template>
  <el-descriptions :column="2" border>
    <el-descriptions-item v-for="(label, key) in facts" :key="key" :label="label">{{ plainText(vehicle[key] ?? '') || '未登记' }}</el-descriptions-item>
  </el-descriptions>
  <p class="acts in-row gap-around">
    <RequestButton path="/api/vehicles" word="更正或登记检验" permission="editSources" size="small" :initial="() => ({ ...vehicle, plate: vehicle.id, checkedOn: '' })"
      @done="emit('changed')" />
    <RequestButton :path="`/api/vehicles/${encodeURIComponent(vehicle.id)}/remove`" word="删除" permission="editSources" size="small" @done="emit('changed')" />
  </p>
  <h3>检验记录</h3>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="!data.length" class="hint">暂无检验记录。</p>
      <p v-for="check in data" :key="check.id">
        {{ dayText(check.on) }} <StateTag :word="check.passed ? '合格' : '不合格'" :tone="check.passed ? 'good' : 'bad'" />
        {{ plainText(check.station) }} {{ plainText(check.result) }}
      </p>
    </template>
  </LoadState>
</template>
