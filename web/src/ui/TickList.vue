<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormField from './FormField.vue'
import LoadState from './LoadState.vue'
import { useFollowingLoad } from './useLoad'
import { plainText } from './format'

type Tick = Schemas['ReviewItem']

/** The items of a review or approval, each beside the material of the file that it is about. Nothing is ticked by itself. */
const props = defineProps<{ /** The address of the thing and the name of the act, e.g. `/api/seizures/7/approve`. */ path: string }>()
const ticks = defineModel<Tick[]>({ required: true })
const load = useFollowingLoad(() => {
  const [id = '', act = ''] = props.path.split('/').slice(-2)
  return get(`/api/approvals/${id}/${act}`)
})
const hint = computed(() => (load.data.value?.refuses ? '可只勾选已核对的事项；不符合的事项须填写原因。' : '对照右侧材料逐项勾选。全部符合方可同意；不符合的事项须填写原因。'))

const tickOf = (name: string) => ticks.value.find(tick => tick.name === name)
function change(name: string, changes: Partial<Tick>) {
  ticks.value = [...ticks.value.filter(tick => tick.name !== name), { name, passed: false, note: '', ...tickOf(name), ...changes }]
}
function passRest(names: string[]) {
  ticks.value = names.map(name => tickOf(name) ?? { name, passed: true, note: '' })
}

const linkOf = ({ path, paperId, fileId }: Schemas['ItemMaterial']) => path ?? (paperId ? `/papers/${paperId}` : fileId ? `/api/files/${fileId}` : undefined)
</script>

<template>
  <FormField v-slot="{ id }" field="items" label="审核事项" :hint="hint">
    <LoadState :load="load">
      <template #default="{ data }">
        <el-button v-if="data.items.length > 2" size="small" @click="passRest(data.items.map(item => item.name))">
          {{ ticks.length ? '其余各项均符合' : '已逐项核对，均符合' }}
        </el-button>
        <ol :id="id" class="ticks unmarked small-text">
          <li v-for="item in data.items" :key="item.name">
            <div class="item">
              <p><b>{{ item.name }}</b>　{{ item.text }}</p>
              <p class="hint">{{ item.article }}</p>
              <el-radio-group :model-value="tickOf(item.name)?.passed" size="small" :aria-label="item.name"
                @update:model-value="passed => change(item.name, { passed: passed === true })">
                <el-radio :value="true">符合要求</el-radio>
                <el-radio :value="false">不符合</el-radio>
              </el-radio-group>
              <el-input v-if="tickOf(item.name)" :model-value="tickOf(item.name)?.note" size="small" maxlength="200" :aria-label="`${item.name}的说明`"
                :placeholder="tickOf(item.name)?.passed ? '说明（选填）' : '不符合之处（必填）'" @update:model-value="note => change(item.name, { note })" />
            </div>
            <div class="materials" role="group" :aria-label="`${item.name}的材料`" tabindex="0">
              <p v-for="(one, at) in item.materials" :key="at">
                <a v-if="linkOf(one)" :href="linkOf(one)" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
                <b v-else class="muted">{{ plainText(one.name) }}</b>　{{ plainText(one.text ?? '') }}
              </p>
              <p v-if="!item.materials.length" class="hint">案卷中无该材料。</p>
            </div>
          </li>
        </ol>
      </template>
    </LoadState>
  </FormField>
</template>

<style scoped>
li { display: grid; grid-template-columns: minmax(0, 5fr) minmax(0, 6fr); gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.item { display: flex; flex-direction: column; gap: 2px; } .item .hint { font-size: 12px; }
.materials { max-height: 168px; padding: var(--gap-2); overflow-y: auto; background: var(--page); border-radius: var(--radius); font-size: 12px; }
.materials p { overflow-wrap: anywhere; } .materials p + p { margin-top: 4px; }
.materials a { text-decoration: underline; }
/* A refusal names its item; the notes of the others are not at fault. */
.ticks .item :deep(.el-input__wrapper:not(.is-focus)) { box-shadow: 0 0 0 1px var(--el-border-color) inset; }
@media (max-width: 700px) { li { grid-template-columns: minmax(0, 1fr); } }
</style>
