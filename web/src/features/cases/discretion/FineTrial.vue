<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { yuan } from '../ordinary/case'
import FineStepTable from './FineStepTable.vue'
import { adjustments, gradesOf } from './tables'

/** Calculates a fine without a case. Nothing is stored. */
const props = defineProps<{ code: string }>()
const asked = ref<Schemas['TryFineRequest']>({ code: props.code, choices: {}, adjustment: 'none', adjustmentPercent: 0 })
const load = useLoad(() => call('POST', '/api/discretion-tables/try', asked.value))
watch(asked, load.reload, { deep: true })
const choose = (choice: { tier?: string, tableId?: string }) => Object.assign(asked.value, choice, { choices: {} })
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <div class="trial">
      <el-form label-position="top" @submit.prevent>
        <el-form-item label="处罚依据和法定幅度">
          <el-radio-group :model-value="data.tier" :options="data.tiers" @change="tier => choose({ tier: String(tier) })" />
        </el-form-item>
        <el-form-item v-if="data.baseName" :label="data.baseName">
          <el-input-number v-model="asked.counted" :min="0.01" :max="1e12" :controls="false" />
        </el-form-item>
        <el-form-item v-if="data.tableId" label="裁量表">
          <el-select :model-value="data.tableId" :options="data.tables" @change="tableId => choose({ tableId })" />
        </el-form-item>
        <el-form-item v-for="factor in data.factors" :key="factor.id" :label="factor.name">
          <el-select v-model="asked.choices[factor.id]" clearable :placeholder="factor.required ? '请选择' : '不涉及'" :options="gradesOf(factor)" />
        </el-form-item>
        <el-form-item v-if="data.tableId" label="从重、从轻、减轻"><el-select v-model="asked.adjustment" :options="optionsOf(adjustments)" /></el-form-item>
        <el-form-item v-if="asked.adjustment !== 'none'" :label="`调整幅度（占法定${asked.adjustment === 'mitigated' ? '最低' : '最高'}额的百分比）`">
          <el-input-number v-model="asked.adjustmentPercent" :min="0" :max="100" :value-on-clear="0" :controls="false" />
        </el-form-item>
      </el-form>
      <section class="in-column-close" aria-label="试算结果" aria-live="polite">
        <h2 v-if="data.final !== null">试算 {{ yuan(data.final) }}</h2>
        <p>{{ plainText(data.said) }}</p>
        <p v-if="data.needsDiscussion" class="fault">调整超出裁量表幅度，须经集体讨论。</p>
        <FineStepTable v-if="data.steps.length" :steps="data.steps" />
        <p v-if="data.exampleOnly" class="box-caution">本表的折算办法为示例，不是任何省份的裁量基准。</p>
        <p class="hint">按今天施行的法律试算，结果不保存。办案时以案件中的裁量为准。</p>
      </section>
    </div>
  </LoadState>
</template>

<style scoped>
.trial { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr)); gap: var(--gap-6); align-items: start; }
section { position: sticky; top: 0; padding: var(--gap-3); background: var(--page); border-radius: var(--radius); }
.el-radio-group { display: grid; max-height: 200px; overflow-y: auto; }
:deep(.el-radio) { height: auto; margin: 0 0 6px; line-height: 1.5; white-space: normal; }
</style>
