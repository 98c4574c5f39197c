<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The last number that each of an agency's series had reached this year before this system took over the numbering. */
const props = defineProps<{ id: string, editable: boolean }>()
const emit = defineEmits<{ saved: [] }>()
const path = `/api/organisations/${props.id}/numbers` as const
const load = useLoad(() => get(path))

// The papers that nearly every case has.
const usualPapers = /^立案审批表|责令改正违法行为决定书|事先.*告知书|^行政处罚决定书/
const inputs = ref<Record<string, { lead: string, used: number }>>({})
watch(load.data, now => {
  inputs.value = Object.fromEntries(now?.series.map(one => [one.kind, { lead: one.lead, used: Math.max(one.entered ?? 0, one.brought) }]) ?? [])
}, { flush: 'sync' })
const showsAll = ref(false)
const rows = computed(() => load.data.value?.series.filter(one => showsAll.value || usualPapers.test(one.papers) || one.entered || one.brought || one.given)
  ?? [])

const busy = ref(false)
async function save() {
  busy.value = true
  // A number derived from imported papers is not also stored as entered, so that it disappears when those papers are taken back.
  const series = load.data.value!.series.map(({ kind, brought, entered }) => {
    const { lead, used } = inputs.value[kind]!
    return { kind, lead, used: used === brought && !entered ? 0 : used }
  })
  if (await perform(() => call('PUT', path, { series }).then(() => true), '已登记今年已用的文号')) {
    await load.reload()
    emit('saved')
  }
  busy.value = false
}
</script>

<template>
  <section class="card numbers">
    <LoadState :load="load">
      <template #default="{ data }">
        <h2>{{ data.year }} 年已用的文号 <StateTag v-bind="data.checked ? { word: '已核对', tone: 'good' } : { word: '尚未核对', tone: 'bad' }" /></h2>
        <p class="hint">请填写启用本系统前各类文书今年已使用的最后一个编号，系统将从下一号续编；未使用过的填 0。代字须与原写法一致。</p>
        <p v-if="!data.checked" class="hint">
          如刚从备份恢复，请向办案人员查明每种文书实际发出的最后一号，填入“已用到”，并展开下方的其他文书一并核对。“下一个文号”必须未被使用。
        </p>
        <table class="ruled gap-around">
          <thead><tr><th scope="col">文书</th><th scope="col">代字</th><th scope="col">已用到</th><th scope="col">下一个文号</th></tr></thead>
          <tbody>
            <tr v-for="one in rows" :key="one.kind">
              <th scope="row" :title="one.papers">{{ one.papers.split('、')[0] }}{{ one.papers.includes('、') ? '等' : '' }}</th>
              <td><el-input v-model="inputs[one.kind]!.lead" :disabled="!editable" maxlength="20" :aria-label="`${one.papers}的代字`" /></td>
              <td>
                <el-input-number v-model="inputs[one.kind]!.used" :disabled="!editable" :min="one.brought" :max="99999" :precision="0" :controls="false"
                  value-on-clear="min" :aria-label="`${one.papers}已用编号`" />
              </td>
              <td>
                {{ plainText(inputs[one.kind]!.lead) }}〔{{ data.year }}〕{{
                  String(Math.max(inputs[one.kind]!.used, one.given) + 1).padStart(one.padded ? 3 : 1, '0') }}号
                <small v-if="one.brought" class="hint">已导入的最大编号为 {{ one.brought }} 号</small>
              </td>
            </tr>
          </tbody>
        </table>
        <p v-if="data.unmatched.length" class="caution small-text gap-below">
          导入的文号中，{{ data.unmatched.slice(0, 5).map(plainText).join('、') }}的代字与上表均不一致，系统不会据此续编。如为本机关文号，请将代字改为一致。
        </p>
        <footer>
          <el-button v-if="editable" type="primary" :loading="busy" @click="save">已核对，从下一号续编</el-button>
          <button v-if="!showsAll" type="button" class="as-link" @click="showsAll = true">其他 {{ data.series.length - rows.length }} 种文书 ›</button>
        </footer>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
h2 { margin-bottom: var(--gap-1); }
.el-input { width: 130px; } .el-input-number { width: 80px; } small { display: block; }
footer { display: flex; align-items: center; justify-content: space-between; }
</style>
