<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get, getAll } from '@/api/client'
import OrganisationEdit from '@/features/registry/people/OrganisationEdit.vue'
import HomeChoice from '@/features/registry/place/HomeChoice.vue'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ProposedUnits from './ProposedUnits.vue'
import SampleSheet from './SampleSheet.vue'
import UsedNumbers from './UsedNumbers.vue'

/** The bureau's details that its papers need: its record, the numbers used this year and its units, beside a sample decision. */
const { route } = usePage()
const router = useRouter()
const divisions = useDivisions()
const editable = useSession().may('managePeople')
const home = computed(() => (divisions.tree.length === 1 ? divisions.tree[0]!.code : undefined))

const load = useLoad(async () => {
  const [organisations, proposals] = await Promise.all([
    getAll('/api/organisations'), editable && home.value ? get('/api/organisations/proposals', { division: home.value }) : [],
  ])
  const agencies = organisations.filter(one => !one.closed && (one.kind === 'bureau' || one.kind === 'branch'))
  const bureau = agencies.find(one => one.kind === 'bureau')
  const agency = agencies.find(one => one.id === route.query.id) ?? bureau ?? agencies[0]
  // The names are proposed from the division, so the user is asked for the division first.
  const place = editable && !agency && !home.value ? await get('/api/place') : undefined
  return { agencies, bureau, agency, proposals, place, sample: await get('/api/opening/sample', { agency: agency?.id }) }
})
watch([() => route.query.id, home], () => void load.reload())

/** The papers lack nothing and nobody has been registered, so the list of staff comes next. */
const isStaffNext = computed(() => {
  const data = load.data.value
  return editable && !!data?.agency && !data.sample.holes.length && !data.agencies.some(one => one.people)
})
async function onNumbersSaved() {
  await load.reload()
  // A city's bureau still registers its branches on this page.
  if (isStaffNext.value && load.data.value!.proposals.every(one => one.kind !== 'branch')) await router.push('/opening/people')
}

const page = ref<HTMLElement>()
// Focuses the field named in the address, which comes from a refusal or a mark in the sample.
watch([() => route.query.field, page], async ([field]) => {
  await nextTick()
  const input = [...page.value?.querySelectorAll<HTMLElement>('[data-field]') ?? []].find(one => one.dataset.field === field)
  input?.scrollIntoView({ block: 'center' })
  input?.querySelector('input')?.focus({ preventScroll: true })
})
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { agencies, bureau, agency, proposals, place, sample } }">
      <EmptyState v-if="!agency && !editable" kind="empty" title="尚未登记本机关" detail="请安全管理员在本页登记。" />
      <HomeChoice v-else-if="place" :setting="place" @saved="divisions.load()" />
      <div v-else ref="page" class="agency">
        <header>
          <h1 v-if="!agency">登记本机关</h1>
          <h1 v-else-if="sample.holes.length">{{ plainText(agency.shortName) }}的文书<em>尚有 {{ sample.holes.length }} 处未填写</em></h1>
          <h1 v-else>{{ plainText(agency.shortName) }}的文书信息已齐全</h1>
          <el-button v-if="isStaffNext" type="primary" @click="router.push('/opening/people')">下一步：导入人员名单</el-button>
          <el-select v-if="agencies.length > 1" :model-value="agency?.id" aria-label="文书名义" @change="(id: string) => router.replace({ query: { id } })">
            <el-option v-for="one in agencies" :key="one.id" :value="one.id" :label="plainText(one.name)" />
          </el-select>
        </header>
        <div class="in-column">
          <section class="card record">
            <h2>机关信息</h2>
            <p v-if="agency?.kind === 'branch'" class="hint">分局仅在以自己的名义处罚时需填写完整；复议机关、法院和银行如不填写，沿用上级局的信息。</p>
            <p v-else-if="!agency" class="hint">已填内容根据区划名称推测，请对照本机关的正式文书核对。</p>
            <OrganisationEdit :key="`${agency?.id} ${agency?.version}`" :organisation="agency" :proposed="proposals.find(one => one.kind === 'bureau')"
              :editable="editable" for-papers @saved="load.reload()" @cancel="router.push('/opening')" />
          </section>
          <UsedNumbers v-if="agency" :id="agency.id" :key="`${agency.id} ${agency.documentPrefix}`" :editable="editable" data-field="numbers"
            @saved="onNumbersSaved()" />
          <ProposedUnits v-if="bureau && proposals.some(one => one.kind !== 'bureau')" :bureau="bureau.id"
            :proposals="proposals.filter(one => one.kind !== 'bureau')" @saved="load.reload()" />
        </div>
        <SampleSheet :sample="sample" class="sheet" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.agency { display: grid; grid-template-columns: minmax(0, 7fr) minmax(0, 5fr); gap: var(--gap-3); align-items: start; }
header { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; grid-column: 1 / -1; }
header .el-select { width: 300px; } h1 em { color: var(--overdue-text); font-style: normal; }
h2, .record > .hint { margin-bottom: var(--gap-2); } .sheet { font-size: 13px; }
.record :deep(.form-page) { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); align-items: end; max-width: none; }
.record :deep(.form-page > :not(.form-field)) { grid-column: 1 / -1; }
@media (max-width: 1000px) { .agency, .record :deep(.form-page) { grid-template-columns: minmax(0, 1fr); } }
</style>
