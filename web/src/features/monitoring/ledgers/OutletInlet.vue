<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'

/** 进水口 of a water outlet: which logger measures the inflow, from a given day. */
const props = defineProps<{ outlet: string }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const load = useLoad(() => get('/api/ledgers/inlets', { outletId: props.outlet }))
const lines = computed(() => (load.data.value?.lines ?? []).filter(line => !line.supersededAt))
const open = ref(false)
const blank = () => ({ fromOn: '', mn: '', note: '' })
const model = ref(blank())
const save = () => call('POST', '/api/ledgers/inlets', { ...model.value, mn: model.value.mn || undefined, outletId: props.outlet })
async function onDone() { await load.reload(); emit('done') }
</script>

<template>
  <h3>进水口监测</h3>
  <p v-if="lines.length === 0" class="hint">没有登记进水口，按台账填报的进水衡算。</p>
  <p v-for="line in lines" :key="line.id" class="hint">
    自 {{ line.fromOn }}
    起{{ line.mn ? `为${plainText(line.name ?? '数采仪')}（${line.mn}）` : '没有进水口监测' }}{{ line.note ? `，${plainText(line.note)}` : '' }}。{{ plainText(line.setBy) }}，{{
      fullText(line.setAt)
    }}
  </p>
  <p v-if="session.may('editSources')"><el-button size="small" @click="model = blank(); open = true">登记进水口</el-button></p>
  <ActionDialog v-model="model" v-model:open="open" title="登记进水口" verb="登记" next="自起始日期起重新衡算，原结果留存。" :save="save" @done="onDone">
    <FormField v-slot="{ id }" field="mn" label="监测进水的数采仪" hint="不选择即自起始日期起不再有进水口监测。">
      <el-select :id="id" v-model="model.mn" clearable :placeholder="load.data.value?.loggers.length ? '选择本企业的数采仪' : '本企业没有其他废水数采仪'">
        <el-option v-for="one in load.data.value?.loggers ?? []" :key="one.mn" :value="one.mn" :label="`${one.name} ${one.mn}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="fromOn" label="起始日期" required>
      <el-date-picker :id="id" v-model="model.fromOn" type="date" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="依据"><el-input :id="id" v-model="model.note" maxlength="200" placeholder="位置、验收报告" /></FormField>
  </ActionDialog>
</template>

<style scoped>
h3 { margin: var(--gap-2) 0 0; font-size: 14px; color: var(--ink-2); }
p { margin: 0; }
</style>
