<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import PurposeButton from './PurposeButton.vue'
import SiteForm from './SiteForm.vue'
import SiteNetwork from './SiteNetwork.vue'

const [session, router, divisions] = [useSession(), useRouter(), useDivisions()]
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="sites" path="/api/sites" search-for="名称、编码、单位、MN" :row-path="row => `/sites/${row.id}`"
    :lead="({ counts }) => `在用点位 ${counts.open ?? 0} 个。点击名称查看最新数据和点位信息。`"
    :shows="['name', 'code', 'kind', 'level', 'purpose', 'division', 'department', 'keeper', 'latestAt', 'closed']" :selectable="session.may('manageMonitors')"
    :looks="{ division: { text: row => divisions.nameOf(row.division) ?? row.division } }"
    :empty="{ title: '暂无监测点位', detail: '登记或导入点位后，数据可由接口、文件或数采仪报送。' }">
    <template v-if="session.may('manageMonitors')" #actions>
      <el-button type="primary" @click="isFormOpen = true">登记点位</el-button>
      <el-button @click="router.push('/sites/import?kind=sites')">导入</el-button>
      <SiteForm v-model:open="isFormOpen" @done="id => router.push(`/sites/${id}`)" />
    </template>
    <template #bulk="{ rows, reload }"><PurposeButton :sites="rows" @done="reload" /></template>
    <template #above="{ filter }"><SiteNetwork :kind="filter.kind" :level="filter.level" /></template>
  </ListPage>
</template>
