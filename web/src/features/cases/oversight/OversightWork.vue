<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

type Sample = Schemas['ReadOversightSample']

/** The case files sampled in an oversight and the findings about them. */
const props = defineProps<{ round: RowOf<'/api/oversights'> }>()
const emit = defineEmits<{ done: [] }>()
const { data, reload } = useLoad(() => get(`/api/oversights/${props.round.id}/samples`))
watch(() => props.round, () => void reload())
useLive('oversight-findings', () => void reload())

const samples = computed(() => data.value?.samples ?? [])
const findings = computed(() => data.value?.findings ?? [])
const countFaults = (sample: Sample) => findings.value.filter(finding => finding.sampleId === sample.id && finding.state !== 'dropped').length
function resultOf(sample: Sample) {
  if (!sample.examinedBy) return { word: '待查', tone: 'plain' } as const
  return countFaults(sample) ? { word: `${countFaults(sample)} 个问题`, tone: 'near' } as const : { word: '没有问题', tone: 'good' } as const
}

const verbs = { examine: '查毕', find: '记录问题' }
const pendingAct = ref<{ act: keyof typeof verbs, sample: Sample }>()
const open = ref(false)
function openForm(act: keyof typeof verbs, sample: Sample) {
  [pendingAct.value, open.value] = [{ act, sample }, true]
}
</script>

<template>
  <template v-if="data">
    <h3>查阅的案卷 <span v-if="samples.length" class="hint">已查 {{ samples.filter(one => one.examinedBy).length }} 件，共 {{ samples.length }} 件</span></h3>
    <div v-if="samples.length" class="strip" aria-hidden="true"><i v-for="one in samples" :key="one.id" :class="resultOf(one).tone" /></div>
    <el-table v-if="samples.length" :data="samples" size="small">
      <TableColumn v-slot="{ row }" :of="samples" label="案卷" min-width="260">
        <RouterLink :to="row.path">{{ row.number }}</RouterLink> {{ plainText(row.title) }}
        <p v-if="row.note" class="hint">{{ plainText(row.note) }}</p>
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="samples" label="来源" width="120">
        {{ words.OversightSampleKind[row.kind].word }} · {{ row.drawn ? '抽中' : '指定' }}
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="samples" label="结果" width="150"><StateTag v-bind="resultOf(row)" /> {{ row.examinedBy }}</TableColumn>
      <TableColumn v-if="data.examines" v-slot="{ row }" :of="samples" label="操作" width="170">
        <span v-if="row.own" class="hint">您参与过，须回避</span>
        <template v-else>
          <el-button size="small" @click="openForm('find', row)">记录问题</el-button>
          <el-button v-if="!row.examinedBy" size="small" @click="openForm('examine', row)">查毕</el-button>
        </template>
      </TableColumn>
    </el-table>
    <p v-else class="hint">未指定案卷{{ data.examines ? '。可指定案卷，也可直接记录问题' : '' }}。</p>

    <h3>发现的问题</h3>
    <el-table v-if="findings.length" :data="findings" size="small">
      <TableColumn v-slot="{ row }" :of="findings" label="问题" min-width="300">
        <RouterLink :to="`/oversight-findings/${row.id}`">{{ plainText(row.facts) }}</RouterLink>
        <p class="hint">{{ words.OversightFault[row.sort].word }}{{ row.about ? ` · ${row.about}` : '' }}</p>
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="findings" label="状态" width="96"><StateTag v-bind="words.OversightFindingState[row.state]" /></TableColumn>
      <TableColumn v-slot="{ row }" :of="findings" label="责任人" width="96">{{ row.ownerName ?? '未定' }}</TableColumn>
    </el-table>
    <p v-else class="hint">暂无问题记录。</p>
    <RequestForm v-if="pendingAct" v-model:open="open" :path="`/api/oversights/${round.id}/${pendingAct.act}`"
      :title="`${verbs[pendingAct.act]}：${pendingAct.sample.number}`"
      :verb="verbs[pendingAct.act]" :extra-body="{ version: data.version, sampleId: pendingAct.sample.id }" @done="emit('done')" @stale="emit('done')" />
  </template>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); } h3 .hint { margin-left: var(--gap-2); font-weight: 400; }
.strip { display: flex; gap: 2px; margin-bottom: var(--gap-2); }
i { flex: 1; height: 8px; background: var(--line); } i.good { background: var(--in-time); } i.near { background: var(--near); }
</style>
