<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ListingForm from './ListingForm.vue'

const session = useSession()
const router = useRouter()
const isFormOpen = ref(false)
const openImport = (list: string) => router.push(`${session.may('dispatchTasks') ? '/listings/import?' : '/sources/import?kind=listings&'}名单=${list}`)
const positive = useLoad(() => get('/api/positive-list'), session.may('readCases'))
useLive('listings', () => { if (session.may('readCases')) void positive.reload() })
const purpose = byReader(
  '正面清单和特殊监管名单可由执法负责人、监管科室或监控中心导入。重点排污单位名录由监管科室或监控中心岗位导入，如无该岗位，请安全管理员为经办人添加。',
  '如本单位列入正面清单、重点排污单位名录等名单，将在此显示。',
)
</script>

<template>
  <ListPage name="listings" path="/api/listings" opens-at="all" search-for="企业、名单、理由" :row-path="row => `/listings/${row.id}`"
    :empty="{ title: '名单中暂无企业', detail: purpose }">
    <template #actions="{ reload }">
      <el-button v-if="session.may('editSources')" @click="router.push('/sources/import?kind=listings')">导入年度名录</el-button>
      <template v-if="session.may('dispatchTasks') || session.may('editSources')">
        <el-button @click="openImport('监督执法正面清单')">导入正面清单</el-button>
        <el-button @click="openImport('特殊监管名单')">导入特殊监管名单</el-button>
      </template>
      <el-button v-if="session.may('editSources')" type="primary" @click="isFormOpen = true">提出列入</el-button>
      <ListingForm v-model:open="isFormOpen" @done="reload" />
    </template>
    <template v-if="positive.data.value" #above>
      <p class="figures inset">
        正面清单 <b>{{ positive.data.value.firms }}</b> 家；今年对其非现场检查 <b>{{ positive.data.value.offSite }}</b> 次，答疑和帮扶 <b>{{ positive.data.value.services }}</b> 次
      </p>
    </template>
  </ListPage>
</template>
