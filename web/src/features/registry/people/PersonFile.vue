<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import PersonAccount from '@/features/platform/accounts/PersonAccount.vue'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import DetailPage from '@/ui/DetailPage.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import AbsenceEdit from './AbsenceEdit.vue'
import { besidePerson } from './beside'
import CertificateEdit from './CertificateEdit.vue'
import PersonEdit from './PersonEdit.vue'
import { certificateStates, type Certificate } from './person'

/** Shows the person in the URL, unless the `person` prop is given. */
const props = defineProps<{ person?: string }>()
const session = useSession()
const id = props.person ?? String(useRoute().params.id)
const load = useLoad(() => get(`/api/people/${id}`))
usePage(() => (props.person ? undefined : load.data.value?.name))
useLive('people', () => void load.reload())

const openedForm = ref<'person' | 'certificate' | 'absence'>()
const certificate = ref<Certificate>()
const mayManage = computed(() => session.may('managePeople'))
const acts = computed(() => (mayManage.value ? [{ key: 'person', word: '修改' }, { key: 'certificate', word: '登记执法证' }, { key: 'absence', word: '登记不在岗' }] : []))
const sections = computed(() => [
  { key: 'facts', title: '基本信息' },
  { key: 'certificates', title: '执法证', count: load.data.value?.certificates.length || undefined },
  ...besidePerson,
  { key: 'absences', title: '不在岗', count: load.data.value?.absences.length },
])
const titles = { person: '修改人员', certificate: '执法证', absence: '登记不在岗' }

function openForm(what: 'person' | 'certificate' | 'absence', one?: Certificate) {
  certificate.value = one
  openedForm.value = what
}
function onSaved() {
  openedForm.value = undefined
  void load.reload()
}
async function removeAbsence(absenceId: string) {
  await perform(() => call('DELETE', `/api/people/${id}/absences/${absenceId}`), '已撤销')
  void load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.name" :subtitle="`${data.organisation} · ${data.jobTitle || '职务未登记'}`" :state="certificateStates[data.state]" :acts="acts"
        :sections="sections" :time-line="data.history" @act="key => openForm(key as 'person')">
        <template #section-facts>
          <dl>
            <dt>单位</dt><dd>{{ plainText(data.organisation) }}</dd>
            <dt>职务</dt><dd>{{ plainText(data.jobTitle) || '未登记' }}</dd>
            <dt>电话</dt><dd>{{ data.phone || '未登记' }}</dd>
            <dt>区划</dt><dd>{{ data.divisionName }}</dd>
            <template v-if="data.legalStanding">
              <dt>法制审核资格</dt><dd>{{ words.LegalStanding[data.legalStanding].word }} {{ plainText(data.legalProof ?? '') }}</dd>
            </template>
            <dt>状态</dt><dd>{{ data.leftOn ? `${dayText(data.leftOn)} 离岗` : '在职' }}</dd>
            <template v-if="mayManage"><dt>账号</dt><dd><PersonAccount :person="id" /></dd></template>
          </dl>
        </template>
        <template #section-certificates>
          <p v-if="data.state === 'lapsed'" class="lapsed">岗位培训已超过规定年限，执法证失效，不能接受新任务。复训合格后自动恢复。</p>
          <p v-if="data.certificates.length === 0" class="hint">未登记执法证，不能承办任务和案件。</p>
          <el-table v-else :data="[...data.certificates]" row-key="id" size="small">
            <TableColumn v-slot="{ row }" :of="data.certificates" label="证号" min-width="150"><span class="code">{{ row.number }}</span></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.certificates" label="状态" width="116"><StateTag v-bind="certificateStates[row.state]!" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.certificates" label="有效期" min-width="190">
              {{ dayText(row.validFrom) }} 至 {{ dayText(row.validTo) }}<small v-if="row.state === 'expiring'">（剩 {{ row.daysLeft }} 天）</small>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.certificates" label="有效区域" min-width="120">{{ row.areaName }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.certificates" label="发证机关" min-width="140">{{ plainText(row.issuer) || '未登记' }}</TableColumn>
            <TableColumn v-if="mayManage" v-slot="{ row }" :of="data.certificates" label="操作" width="64" class-name="no-print">
              <button type="button" class="as-link" @click="openForm('certificate', row)">修改</button>
            </TableColumn>
          </el-table>
        </template>
        <template v-for="{ key, part } in besidePerson" #[`section-${key}`] :key="key"><component :is="part" :person="id" /></template>
        <template #section-absences>
          <p v-if="!mayManage" class="hint">如请假、生病或外出，请联系安全管理员在本页“登记不在岗”。</p>
          <p v-if="data.absences.length === 0" class="hint">暂无不在岗记录。</p>
          <ul v-else>
            <li v-for="absence in data.absences" :key="absence.id">
              {{ dayText(absence.from) }} 至 {{ dayText(absence.until) }} {{ plainText(absence.reason) }}
              <button v-if="mayManage" type="button" class="as-link no-print" @click="removeAbsence(absence.id)">撤销</button>
            </li>
          </ul>
        </template>
      </DetailPage>
      <FormDrawer v-slot="{ close }" :model-value="openedForm !== undefined" :title="openedForm ? titles[openedForm] : ''"
        @update:model-value="openedForm = undefined">
        <PersonEdit v-if="openedForm === 'person'" :person="data" @saved="onSaved" @cancel="close" />
        <CertificateEdit v-else-if="openedForm === 'certificate'" :person="data.id" :division="data.division" :certificate="certificate" @saved="onSaved"
          @cancel="close" />
        <AbsenceEdit v-else-if="openedForm === 'absence'" :person="data.id" @saved="onSaved" @cancel="close" />
      </FormDrawer>
    </template>
  </LoadState>
</template>

<style scoped>
dl { display: grid; grid-template-columns: max-content 1fr; gap: 6px var(--gap-4); margin: 0; }
dt { color: var(--ink-2); }
dd { margin: 0; overflow-wrap: anywhere; }
.lapsed { margin: 0 0 var(--gap-2); color: var(--overdue-text); }
</style>
