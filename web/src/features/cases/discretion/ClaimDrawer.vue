<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import type { CaseFileView } from '../ordinary/case'
import { titled } from '../ordinary/violations'
import EvidencePicker from './EvidencePicker.vue'
import KnownLine from './KnownLine.vue'

/** Claims an item from the leniency lists, with the proof of each of its conditions. The best-fitting item is listed first. */
const props = defineProps<{ file: CaseFileView, violation?: number }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
interface Model { itemId: string, kind: Schemas['LeniencyKind'], notes: Record<string, string | undefined>, evidence: Record<string, string[] | undefined> }
const modelFor = (item?: Schemas['ItemFit']): Model => ({ itemId: item?.id ?? '', kind: item?.kinds[0] ?? 'may', notes: {}, evidence: {} })
const model = ref(modelFor())
const load = useLoad(async () => {
  const { items } = await get(`/api/cases/${props.file.case.id}/weighing`, { violation: props.violation })
  model.value = modelFor(items.find(one => one.proposed))
  return items
}, false)
watch(open, now => { if (now) void load.reload() }, { immediate: true })
const item = computed(() => load.data.value?.find(one => one.id === model.value.itemId))
const labelOf = (one: Schemas['ItemFit']) =>
  `${one.name}（${one.kinds.map(kind => words.LeniencyKind[kind].word).join('或')}）${one.barred ? '：案卷记载不符合' : one.proposed ? '：可能适用' : ''}`

const check = (now: Model) => ({
  itemId: now.itemId ? undefined : ['请选定一个事项'],
  ...Object.fromEntries((item.value?.conditions ?? []).map(one => [one.id, one.met || now.evidence[one.id]?.length ? undefined : ['请选定证明该条件的证据']])),
})
async function save() {
  const { itemId, kind, notes, evidence } = model.value
  const proofs = item.value!.conditions.map(({ id }) => ({ conditionId: id, note: notes[id] ?? '', evidenceIds: evidence[id] ?? [] }))
  await call('POST', `/api/cases/${props.file.case.id}/claim-ground`, { itemId, kind, proofs, violation: props.violation, version: props.file.case.version })
  showSuccess('已适用清单事项')
  open.value = false
  emit('done')
}
</script>

<template>
  <FormDrawer v-slot="{ close }" v-model="open" :title="titled('适用清单事项', file, violation)" :width="680">
    <LoadState :load="load">
      <template #default="{ data: items }">
        <FormPage v-model="model" name="" :save="save" :check="check" verb="适用" next="条件和证据一并存档。不予处罚的由负责人在审查后决定；从轻、减轻的须重新裁量。" @cancel="close">
          <FormField v-slot="{ id }" field="itemId" label="事项" required :hint="item?.article">
            <el-select :id="id" :model-value="model.itemId" placeholder="请选择"
              @change="(chosen: string) => { model = modelFor(items.find(one => one.id === chosen)) }">
              <el-option v-for="one in items" :key="one.id" :value="one.id" :label="labelOf(one)" :disabled="one.barred" />
            </el-select>
          </FormField>
          <template v-if="item">
            <FormField v-if="item.kinds.length > 1" field="kind" label="处理" required>
              <el-radio-group v-model="model.kind" aria-label="处理">
                <el-radio v-for="kind in item.kinds" :key="kind" :value="kind">{{ words.LeniencyKind[kind].word }}</el-radio>
              </el-radio-group>
            </FormField>
            <FormField v-for="one in item.conditions" :key="one.id" v-slot="{ id }" :field="one.id" :label="one.text" :required="!one.met"
              :hint="one.met ? undefined : `通常的证据：${one.proof}。如尚未登记，请先登记证据。`">
              <div class="proof">
                <p v-if="one.by" class="small-text"><StateTag word="据案卷材料" tone="good" /> <KnownLine :known="one.by" /></p>
                <EvidencePicker v-model="model.evidence[one.id]" :file="file" :label="`证明${one.text}的证据`" />
                <el-input :id="id" v-model="model.notes[one.id]" maxlength="500" placeholder="说明（选填）" />
              </div>
            </FormField>
          </template>
        </FormPage>
      </template>
    </LoadState>
  </FormDrawer>
</template>

<style scoped>
.proof { display: flex; flex-direction: column; gap: var(--gap-1); }
</style>
