<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import SealForm from './SealForm.vue'

const session = useSession()
const open = ref(false)
const empty = { title: '暂无电子印章', detail: '由局领导先添加签名密钥，再登记印章。启用前，文书须打印后加盖实物印章。' }
</script>

<template>
  <ListPage name="official-seals" path="/api/official-seals" opens-at="all" search-for="印章、机关" :row-path="row => `/official-seals/${row.id}`" :empty="empty">
    <template #actions>
      <el-button v-if="session.may('manageSeals')" type="primary" @click="open = true">登记印章</el-button>
      <SealForm v-model:open="open" @done="id => $router.push(`/official-seals/${id}`)" />
    </template>
  </ListPage>
</template>
