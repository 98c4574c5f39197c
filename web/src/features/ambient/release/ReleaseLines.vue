<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { download, get, post } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import type { FormValues } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import TableColumn from '@/ui/TableColumn.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { monthDays, numberText, plainText } from '@/ui/format'
import PlaceCard from './PlaceCard.vue'

type Line = Schemas['ReleaseLine']

/** The differences of a release, each to be explained, and all its figures. */
const props = defineProps<{ release: RowOf<'/api/data-releases'> }>()
const emit = defineEmits<{ explained: [] }>()
const PAGE = 15
const session = useSession()
const load = useFollowingLoad(() => get(`/api/data-releases/${props.release.id}/lines`))
const differing = computed(() => load.data.value?.filter(line => line.differs) ?? [])
const pendingCount = computed(() => differing.value.filter(line => !line.holds).length)
const page = ref(1)
const rows = computed(() => load.data.value?.slice((page.value - 1) * PAGE, page.value * PAGE) ?? [])
function valuesPath({ place, holds }: Line) {
  const [from, to] = monthDays(props.release.month)
  return `/sites/${holds!.siteId}?period=${holds!.period}&from=${from}&to=${to}&factor=${place.key.split('/')[1]}`
}

const chosenLine = shallowRef<Line>()
const listFigures = ({ place }: Line) =>
  Object.fromEntries(place.figures.map(one => [one.siteId, `${one.department}（${one.site}）${numberText(one.mean, 8)} ${place.unit}`]))
// Explanations are independent of each other, so each is saved against the release's current version.
async function save(body: FormValues) {
  const { version } = await get(`/api/data-releases/${props.release.id}`)
  await post(`/api/data-releases/${props.release.id}/explain`, { ...body, version })
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h2>部门间差异 <span class="hint">{{ differing.length ? `${differing.length} 项，${pendingCount ? `${pendingCount} 项待说明` : '均已说明'}` : '无超出允许范围的项目' }}</span></h2>
      <PlaceCard v-for="line in differing" :key="line.place.key" :line="line">
        <el-button v-if="release.state === 'drafted' && session.may('writeReports')" size="small" :type="line.holds ? 'default' : 'primary'"
          @click="chosenLine = line">
          {{ line.holds ? '修改说明' : '说明差异' }}
        </el-button>
      </PlaceCard>
      <h2>
        发布的数据 <span class="hint">有效值的月平均，{{ release.releasedAt ? '以批准时为准' : '批准前随监测数据变动' }}</span>
        <el-button size="small" class="no-print" @click="perform(() => download(`/api/data-releases/${release.id}/lines/export`))">导出</el-button>
      </h2>
      <el-table :data="rows" size="small" empty-text="该月无有效数据">
        <TableColumn :of="rows" label="点位" min-width="150"><template #default="{ row }">{{ plainText(row.place.place) }}</template></TableColumn>
        <TableColumn :of="rows" label="要素" min-width="90"><template #default="{ row }">{{ words.SiteKind[row.place.kind].word }}</template></TableColumn>
        <TableColumn :of="rows" label="因子" min-width="110"><template #default="{ row }">{{ row.place.factor }}</template></TableColumn>
        <TableColumn :of="rows" label="月平均" min-width="120" align="right">
          <template #default="{ row }">
            <RouterLink v-if="row.holds" :to="valuesPath(row)">{{ numberText(row.holds.mean, 8) }} {{ row.place.unit }}</RouterLink>
            <span v-else class="hint">差异待说明</span>
          </template>
        </TableColumn>
        <TableColumn :of="rows" label="有效值个数" min-width="100" align="right">
          <template #default="{ row }">{{ row.holds?.values ?? '待定' }}</template>
        </TableColumn>
        <TableColumn :of="rows" label="以哪个部门为准" min-width="120">
          <template #default="{ row }">{{ plainText(row.holds?.department ?? '待定') }}</template>
        </TableColumn>
      </el-table>
      <el-pagination v-model:current-page="page" :page-size="PAGE" :total="data.length" layout="total, prev, pager, next" size="small" background
        class="pages no-print" />
    </template>
  </LoadState>
  <RequestForm v-if="chosenLine" open :path="`/api/data-releases/${release.id}/explain`" verb="保存说明"
    :title="`${plainText(chosenLine.place.place)}的${chosenLine.place.factor}`" :initial="{ ...chosenLine.explanation }"
    :extra-body="{ key: chosenLine.place.key }"
    :overrides="{ holds: { choices: listFigures(chosenLine) } }" :send="save" @update:open="chosenLine = undefined" @done="emit('explained')" />
</template>

<style scoped>
h2 { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: baseline; margin: var(--gap-4) 0 var(--gap-2); }
h2 .hint { font-weight: 400; }
h2 .el-button { margin-left: auto; }
.pages { justify-content: flex-end; margin-top: var(--gap-2); }
</style>
