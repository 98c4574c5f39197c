<script setup lang="ts">
import FormField from '@/ui/FormField.vue'
import type { BasisTyped } from './pick'

type PenaltyTerms = Pick<BasisTyped, 'fineMin' | 'fineMax' | 'shall' | 'may'>

/** The kinds and the range of penalty that a typed article provides for, inside a FormPage. `field` names the part of the request that holds them. */
defineProps<{ field: string }>()
const typed = defineModel<PenaltyTerms>({ required: true })
const updateTyped = (part: Partial<PenaltyTerms>) => { typed.value = { ...typed.value, ...part } }
/** 生态环境行政处罚办法 art 8, without fine and detention. */
const kinds = [
  '警告', '通报批评', '没收违法所得', '没收非法财物', '暂扣许可证件', '降低资质等级', '吊销许可证件', '一定时期内不得申请行政许可', '限制开展生产经营活动', '责令停产整治',
  '责令停产停业', '责令关闭', '限制从业', '禁止从业', '责令限期拆除',
]
</script>

<template>
  <div class="provided">
    <FormField v-slot="{ id }" :field="`${field}.fineMin`" label="罚款最低额（元）" hint="条文无下限时不填">
      <el-input-number :id="id" :model-value="typed.fineMin" :min="0" :controls="false" @update:model-value="updateTyped({ fineMin: $event ?? null })" />
    </FormField>
    <FormField v-slot="{ id }" :field="`${field}.fineMax`" label="罚款最高额（元）" hint="按倍数、比例计算的金额请折算为元">
      <el-input-number :id="id" :model-value="typed.fineMax" :min="0" :controls="false" @update:model-value="updateTyped({ fineMax: $event ?? null })" />
    </FormField>
    <FormField v-for="(word, key) in { shall: '应当并处', may: '可并处' }" :key="key" v-slot="{ id }" :field="`${field}.${key}`" :label="word">
      <el-select :id="id" :model-value="typed[key]" multiple placeholder="没有" @update:model-value="updateTyped({ [key]: $event })">
        <el-option v-for="kind in kinds" :key="kind" :value="kind" :label="kind" />
      </el-select>
    </FormField>
  </div>
</template>

<style scoped>
.provided { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-2) var(--gap-3); }
.provided :deep(.el-input-number) { width: 100%; }
</style>
