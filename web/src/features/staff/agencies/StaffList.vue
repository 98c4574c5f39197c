<script setup lang="ts">
import { getAll } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import type { StateTab } from '@/ui/list/columns'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

const crossStateWords = { established: '在编', borrowed: '借入', certified: '持证', uncertified: '缺证', lapsed: '培训超期', untrained: '培训未登记', unfiled: '未建档' }
const states: StateTab[] = [
  { key: 'onPost', word: '在岗' }, { key: 'lent', word: '借出' }, ...Object.entries(crossStateWords).map(([key, word]) => ({ key, word, across: true as const })),
]
const session = useSession()
const units = useLoad(() => getAll('/api/organisations'))
</script>

<template>
  <ListPage name="staff-files" path="/api/staff-files" :states="states" search-for="姓名、单位" :by-division="false"
    :lead="({ counts, say }) => `${say('暂无在岗人员', [counts.onPost, '人在岗'], [counts.certified, '人持证'], [counts.uncertified, '人缺证'], [counts.lapsed, '人培训超期'])}。`"
    :row-path="row => `/people/${row.id}`"
    :looks="{ presence: { text: row => (row.seconded ? `${words.CareerNoteKind[row.seconded].word} ${row.secondedDays} 天` : '在岗') } }"
    :empty="{ title: '暂无人员', detail: '安全管理员登记人员后，请在人员档案中填写编制、学历和借调情况。' }">
    <template #above>
      <p class="hint inset">
        “持证”指在岗、执法证有效且岗位培训未超期，各页面均按此口径统计。对“培训未登记”的人员，请打开其档案，登记最近一次岗位培训的取得日期。
        培训过期或未登记的人员，在以下两种情况下不能派出：首次领证已满5年；本单位过半持证人员（不含本人）已登记。
      </p>
    </template>
    <template #filters="{ filter }">
      <el-select v-model="filter.agency" clearable filterable placeholder="机构" aria-label="机构" @change="filter.own = undefined">
        <el-option v-for="one in units.data.value" :key="one.id" :value="one.id" :label="plainText(one.shortName)" />
      </el-select>
      <el-tag v-if="filter.own" closable @close="filter.own = undefined">仅看本级</el-tag>
      <el-select v-model="filter.work" clearable placeholder="从事" aria-label="从事" :options="optionsOf(words.StaffWork)" />
    </template>
    <template v-if="session.may('keepStaffFiles')" #actions><el-button @click="$router.push('/staff-files/import')">导入档案</el-button></template>
  </ListPage>
</template>
